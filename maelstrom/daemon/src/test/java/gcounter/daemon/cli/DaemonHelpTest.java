package gcounter.daemon.cli;

import gcounter.testkit.HelpContract;
import picocli.CommandLine;

class DaemonHelpTest extends HelpContract {
    @Override
    protected CommandLine program() {
        return new CommandLine(new Counterd());
    }
}
