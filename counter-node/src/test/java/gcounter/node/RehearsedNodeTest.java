package gcounter.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.flusher.DutyCycle;
import gcounter.node.handler.Stdin;
import gcounter.node.intake.Intake;
import gcounter.node.intake.Lane;
import gcounter.node.rehearsal.Rehearsal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The whole script of a rehearsal, served by the node. */
class RehearsedNodeTest {
    private static final String INIT =
            NodeRig.line("c0", "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}") + "\n";

    private final NodeOptions options = new NodeOptions();
    private final ByteArrayOutputStream heard = new ByteArrayOutputStream();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private int largestBatch;
    private NodeInstance node;
    private boolean hasEnded;

    @Test
    void coversAllThatAClusterDoes() throws IOException {
        rehearse();
        assertThat(node.unanswered()).isZero();
        assertThat(largestBatch).as("a batch for the flusher's own thread").isGreaterThan(1 << 14);
        assertThat(List.of(
                "\"add_ok\"",
                "\"read_ok\"",
                "\"dest\":\"n0\",\"body\":{\"type\":\"gossip\"",
                "\"dest\":\"n2\",\"body\":{\"type\":\"gossip\"",
                "\"type\":\"cas\",\"key\":\"g-counter/n1/1\""))
                .allMatch(said.toString(UTF_8)::contains);
        assertThat(count(said, "\"type\":\"read\",\"key\":\"g-counter/n0\"")).as("look-ups").isGreaterThan(1);
        assertThat(count(said, "\"dest\":\"seq-kv\"") - count(heard, "\"src\":\"seq-kv\"")).as("lost answers")
                .isGreaterThan(5);
        assertThat(count(heard, "\"code\":22")).as("failed CAS").isGreaterThan(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--flusher thread", "--idle spin", "--ack local --read fresh", "--slots 1 --max-waiting 1",
        "--slots 64 --gossip-interval 1 --lookup-interval 1"})
    void runsWithTheOptionsOfTheNode(String arguments) throws IOException {
        new CommandLine(options).parseArgs(arguments.split(" "));
        rehearse();
        assertThat(count(said, "\"add_ok\"")).isPositive();
    }

    private void rehearse() throws IOException {
        Stdin stdin = new Stdin(new ByteArrayInputStream(INIT.getBytes(UTF_8)));
        Rehearsal.run(stdin, Integer.MAX_VALUE, this::serve, System.err);
        assertThat(failures).isEmpty();
        assertThat(hasEnded).isTrue();
    }

    private void serve(InputStream in, OutputStream out, LongSupplier clock) throws IOException {
        Intake intake = new Intake(1, Lane.CAPACITY);
        node = new NodeInstance(options, intake, intake.lane(0), null, recording(out), System.err, clock,
                failures::add);
        node.start();
        node.serve(recording(in));
        hasEnded = node.end(DutyCycle.End.NO_INPUT);
    }

    private InputStream recording(InputStream script) {
        return new FilterInputStream(script) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int read = in.read(bytes, offset, length);
                heard.write(bytes, offset, Math.max(0, read));
                largestBatch = Math.max(largestBatch, read);
                return read;
            }
        };
    }

    private OutputStream recording(OutputStream writes) {
        return new FilterOutputStream(writes) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                said.write(bytes, offset, length);
                out.write(bytes, offset, length);
            }
        };
    }

    private static int count(ByteArrayOutputStream lines, String part) {
        return (int) lines.toString(UTF_8).lines().filter(line -> line.contains(part)).count();
    }
}
