package gcounter.node.launcher;

import static gcounter.node.launcher.LaunchedNode.INIT;
import static gcounter.node.launcher.LaunchedNode.message;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.CounterNode;
import gcounter.node.intake.Event;
import gcounter.node.intake.Intake;
import gcounter.node.intake.Lane;
import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bug in the rehearsal only slows the first requests. */
class FailedRehearsalIT {
    @TempDir
    Path dir;

    /** The node, with a private instance whose handler or flusher throws. */
    static final class BrokenNode {
        public static void main(String[] args) {
            Intake intake = new Intake(1, Lane.CAPACITY);
            Intake spare = new Intake(1, Lane.CAPACITY);
            Lane spareLane = null;
            if (args[0].equals("flusher")) {
                spareLane = spare.lane(0);
                spare.offer(new Event.Task(() -> {
                    throw new AssertionError("a bug");
                }));
            }
            CounterNode.run(new String[] {"--rehearsal", "3600000"}, intake, intake.lane(0), spare, spareLane);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"handler", "flusher"})
    void servesAfterAnExceptionInThePrivate(String part) throws Exception {
        Path broken = Jvm.script(dir.resolve("broken"), "-cp", System.getProperty("java.class.path"),
                BrokenNode.class.getName());
        try (LaunchedNode node = new LaunchedNode(LaunchedNode.command(dir, broken, part))) {
            node.send(INIT);
            node.next("init_ok");
            node.confirmCas();
            node.send(message("c1", "\"type\":\"add\",\"delta\":3,\"msg_id\":2"));
            node.confirmCas();
            node.next("add_ok");
            node.closeStdin();
            assertThat(Await.exit(node.process)).isZero();
            assertThat(node.stderr()).containsOnlyOnce("counter: the rehearsal has failed");
        }
    }
}
