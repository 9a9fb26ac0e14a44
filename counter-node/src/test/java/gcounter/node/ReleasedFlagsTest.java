package gcounter.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The flags of the releases, which later versions take as well. */
class ReleasedFlagsTest {
    @ParameterizedTest
    @ValueSource(strings = {"--ack=durable", "--ack=local", "--read=view", "--read=fresh", "--idle=park",
        "--idle=yield", "--idle=spin", "--max-waiting=100", "--gossip-interval=300", "--lookup-interval=1000",
        "--stats=5", "--flusher=combining", "--flusher=thread", "--slots=64", "--rehearsal=500",
        "--commit-interval=0.5", "--help", "--version"})
    void takesEachFlag(String flag) {
        NodeOptions options = new NodeOptions();
        new CommandLine(options).parseArgs(flag.split("="));
        new CommandLine(options).parseArgs(flag);
        assertThat(options.error()).isNull();
    }
}
