package gcounter.maelstrom.run;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.ParsedOptions;
import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.cluster.process.Inbox;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Outcome;
import gcounter.maelstrom.workload.UnsolicitedReply;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulates a stall of the workbench by advancing its clock while an operation is in flight. */
class ConductorTest {
    /** Answers everything, a read with 0. */
    private static final String NODE = """
            while read -r line; do
                src=${line#*'"src":"'} type=${line#*'"type":"'} id=${line#*'"msg_id":'} value=
                case $type in read*) value=',"value":0' ;; esac
                printf '{"src":"n0","dest":"%s","body":{"type":"%s_ok"%s,"in_reply_to":%s}}\\n' \
                    "${src%%[!c0-9]*}" "${type%%[!a-z]*}" "$value" "${id%%[!0-9]*}"
            done""";

    @TempDir
    private Path directory;

    private final Deque<Double> leaps = new ArrayDeque<>();
    private Conductor conductor;
    private long leapt;

    /** A clock that jumps ahead while an operation is in flight. */
    private long time() {
        if (conductor != null && !leaps.isEmpty()) {
            History history = conductor.recorded().history();
            if (history.size() > history.ended()) {
                leapt += (long) (leaps.remove() * TimeUnit.SECONDS.toNanos(1));
            }
        }
        return System.nanoTime() + leapt;
    }

    private TestRecord recorded(String node, Double... seconds) throws Exception {
        leaps.addAll(List.of(seconds));
        TestRecord recorded = run(node);
        assertThat(leaps).isEmpty();
        return recorded;
    }

    private TestRecord run(String node) throws Exception {
        Inbox inbox = new Inbox();
        Cluster cluster = new Cluster(inbox);
        try {
            cluster.start("n0", List.of("/bin/sh", "-c", node), Map.of(), directory.resolve("n0.log"), null, false);
            long origin = System.nanoTime();
            conductor = new Conductor(ParsedOptions.ofTest("--node-count", "1", "--concurrency", "4n", "--rate", "1000",
                    "--time-limit", "6", "--recovery-time", "0"), () -> time() - origin, inbox, cluster,
                    new Console(new PrintWriter(new StringWriter())));
            conductor.run();
            return conductor.recorded();
        } finally {
            cluster.kill();
        }
    }

    @Test
    void afterAStandstillAnswersAreReadBeforeTheyAreGivenUp() throws Exception {
        TestRecord recorded = recorded(NODE, 6.0);
        for (int row = 0; row < recorded.history().size(); row++) {
            assertThat(recorded.history().outcome(row)).isEqualTo(Outcome.OK);
        }
        assertThat(recorded.workload().unsolicited().count(UnsolicitedReply.Kind.LATE)).isZero();
    }

    @Test
    void requestsTimeOutEvenIfEveryCycleIsAStall() throws Exception {
        leaps.addAll(Collections.nCopies(1000, 1.5));
        History history = run(NODE + " | { read -r init; echo \"$init\"; while read -r reply; do :; done; }")
                .history();
        assertThat(history.count(Outcome.INFO)).isPositive().isEqualTo(history.size());
        assertThat(leaps).hasSizeGreaterThan(970);
    }

    @Test
    void aServiceDoesNotAnswerItself() throws Exception {
        String forged = "echo '{\"src\":\"seq-kv\",\"dest\":\"seq-kv\",\"body\":{}}'; ";
        assertThat(recorded(forged + NODE, 6.0).network().counts().servers().sent()).isEqualTo(1);
    }

    @Test
    void aStandstillExcusesWhatIsAnsweredLater() throws Exception {
        TestRecord recorded = recorded(NODE + " | { read -r init; echo \"$init\"; sleep 0.3; cat; }", 6.0, 0.9, 0.9);
        assertThat(recorded.workload().unsolicited().count(UnsolicitedReply.Kind.LATE)).isZero();
    }
}
