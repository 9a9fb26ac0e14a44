package gcounter.bench.cli;

import gcounter.testkit.FlagsContract;
import java.nio.file.Path;
import picocli.CommandLine;

class BenchFlagsTest extends FlagsContract {
    @Override
    protected CommandLine program() {
        return Bench.commandLine(new BenchContext(Path.of(""), System.out, System.err));
    }
}
