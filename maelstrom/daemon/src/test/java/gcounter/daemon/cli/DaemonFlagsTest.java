package gcounter.daemon.cli;

import gcounter.testkit.FlagsContract;
import picocli.CommandLine;

class DaemonFlagsTest extends FlagsContract {
    @Override
    protected CommandLine program() {
        return Counterd.commandLine();
    }
}
