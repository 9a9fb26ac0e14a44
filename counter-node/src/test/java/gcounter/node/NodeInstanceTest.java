package gcounter.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.intake.Intake;
import gcounter.node.intake.Lane;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clock stands still, and the handler runs every turn. */
class NodeInstanceTest {
    private final FakeClock clock = new FakeClock();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private NodeInstance node;

    @ParameterizedTest
    @CsvSource({"0, 2", "5, 1"})
    void theCommitIntervalReachesTheFlusher(String interval, int commits) throws IOException {
        Intake intake = new Intake(1, Lane.CAPACITY);
        node = new NodeInstance(PlainArguments.read("--commit-interval", interval), intake, intake.lane(0), null, out,
                System.err, clock, Assertions::fail);
        send("c0", "'type':'init','msg_id':1,'node_id':'n0','node_ids':['n0']");
        confirmLastCall();
        out.reset();

        send("c1", "'type':'add','msg_id':1,'delta':3");
        confirmLastCall();
        send("c1", "'type':'add','msg_id':2,'delta':4");

        assertThat(calls()).hasSize(commits);
    }

    private void send(String source, String fields) throws IOException {
        String line = NodeRig.line(source, '{' + fields.replace('\'', '"') + '}') + '\n';
        node.serve(new ByteArrayInputStream(line.getBytes(UTF_8)));
    }

    private void confirmLastCall() throws IOException {
        String id = calls().get(calls().size() - 1).replaceFirst(".*\"msg_id\":(\\d+).*", "$1");
        send("seq-kv", "'type':'cas_ok','in_reply_to':" + id);
    }

    private List<String> calls() {
        return out.toString(UTF_8).lines().filter(line -> line.contains("seq-kv")).toList();
    }
}
