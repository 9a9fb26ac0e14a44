package gcounter.maelstrom.cli;

import gcounter.testkit.FlagsContract;
import java.nio.file.Path;
import picocli.CommandLine;

class WorkbenchFlagsTest extends FlagsContract {
    @Override
    protected CommandLine program() {
        return Main.commandLine(Path.of(""));
    }
}
