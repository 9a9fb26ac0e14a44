package gcounter.bench.cli;

import gcounter.testkit.HelpContract;
import java.nio.file.Path;
import picocli.CommandLine;

class BenchHelpTest extends HelpContract {
    @Override
    protected CommandLine program() {
        return Bench.commandLine(new BenchContext(Path.of(""), System.out, System.err));
    }
}
