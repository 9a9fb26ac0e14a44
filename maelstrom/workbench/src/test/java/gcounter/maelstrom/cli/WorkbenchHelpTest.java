package gcounter.maelstrom.cli;

import gcounter.testkit.HelpContract;
import java.nio.file.Path;
import picocli.CommandLine;

class WorkbenchHelpTest extends HelpContract {
    @Override
    protected CommandLine program() {
        return Main.commandLine(Path.of(""));
    }
}
