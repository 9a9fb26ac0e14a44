package gcounter.node;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.FlagsContract;
import picocli.CommandLine;

class NodeFlagsTest extends FlagsContract {
    @Override
    protected CommandLine program() {
        return new CommandLine(new NodeOptions());
    }

    @Override
    protected void parse(String... arguments) {
        NodeOptions options = new NodeOptions();
        new CommandLine(options).parseArgs(arguments);
        assertThat(options.error()).isNull();
    }
}
