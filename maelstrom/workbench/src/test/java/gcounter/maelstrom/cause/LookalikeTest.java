package gcounter.maelstrom.cause;

import static gcounter.maelstrom.cause.ModelNode.body;
import static gcounter.maelstrom.cause.ModelNode.cas;
import static gcounter.maelstrom.cause.ModelNode.write;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.results.CauseResult;
import java.io.IOException;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.node.ObjectNode;

/** Each node here has a bug, and its messages resemble those of a known mistake that it does not make. */
@Execution(ExecutionMode.CONCURRENT)
class LookalikeTest {
    private static final String STORE = "seq-kv";
    /** Makes a test demand that each operation succeeds. The nodes here never reach its code. */
    private static final Set<Mistake> WITH_AVAILABILITY = Set.of(Mistake.FALLS_SILENT_ON_ERROR);

    @Test
    void anOverflowIsNoOverwrite() throws IOException {
        assertNeverBlamedFor(CauseKind.OVERWRITE, 8, seed -> new Setup(Design.SHARED_KEY, Set.of(), Set.of(), seed),
                (node, number, delta, done) -> addIn32Bits(node, delta, done));
    }

    private static void addIn32Bits(ModelNode node, long delta, Runnable done) {
        node.load(ModelNode.KEY, value -> node.call(STORE, cas(ModelNode.KEY, value, (int) (value + delta)), answer -> {
            if (ModelNode.isOk(answer)) {
                done.run();
            } else {
                addIn32Bits(node, delta, done);
            }
        }));
    }

    @Test
    void aCasThatIsRetriedAfterTheAckIsNoFailedCas() throws IOException {
        assertNeverBlamedFor(CauseKind.FAILED_CAS, 8,
                seed -> new Setup(Design.SHARED_KEY, Set.of(), Set.of(FaultKind.LOSS), seed),
                (node, number, delta, done) -> addAfterAck(node, delta, done));
    }

    /** Its bug is that it does not repeat a lost CAS. */
    private static void addAfterAck(ModelNode node, long delta, Runnable done) {
        node.load(ModelNode.KEY, value -> {
            node.callWithoutTimeout(STORE, cas(ModelNode.KEY, value, value + delta), answer -> {
                if (!ModelNode.isOk(answer)) {
                    addAfterAck(node, delta, () -> { });
                }
            });
            done.run();
        });
    }

    @Test
    void aLostRequestThatNobodyWaitsForIsNoMissingTimeout() throws IOException {
        assertNeverBlamedFor(CauseKind.NO_TIMEOUT, 16,
                seed -> new Setup(Design.DELTAS, WITH_AVAILABILITY, Set.of(FaultKind.KV_OUTAGE), seed),
                (node, number, delta, done) -> {
                    node.callWithoutTimeout(STORE, write("log", delta), answer -> { });
                    if (number != 10) {
                        node.addInMemory(delta, done);
                    }
                });
    }

    @Test
    void aCasThatOnlyCreatesAKeyIsNoStuckKey() throws IOException {
        assertNeverBlamedFor(CauseKind.STUCK_KEY, 2,
                seed -> new Setup(Design.DELTAS, WITH_AVAILABILITY, Set.of(), seed),
                (node, number, delta, done) -> {
                    for (int attempt = 0; attempt < 3; attempt++) {
                        node.callWithoutTimeout(STORE, cas("created", 0, 1), answer -> { });
                    }
                    if (number != 10) {
                        node.addInMemory(delta, done);
                    }
                });
    }

    @Test
    void aCasThatFailsWhileOthersChangeTheKeyIsNoStuckKey() throws IOException {
        assertNeverBlamedFor(CauseKind.STUCK_KEY, 8,
                seed -> new Setup(Design.SHARED_KEY, WITH_AVAILABILITY, Set.of(), seed),
                (node, number, delta, done) -> {
                    if (node.name().equals("n0") && number == 5) {
                        repeatUntilOk(node, cas(ModelNode.KEY, -1, delta), done);
                    } else {
                        node.addByCas(delta, done);
                    }
                });
    }

    @Test
    void aCasThatFailsFromEverNewValuesIsNoStuckKey() throws IOException {
        assertNeverBlamedFor(CauseKind.STUCK_KEY, 8,
                seed -> new Setup(Design.SHARED_KEY, WITH_AVAILABILITY, Set.of(), seed),
                (node, number, delta, done) -> {
                    if (node.name().equals("n0") && number == 5) {
                        failForEver(node, -1);
                    } else {
                        node.addByCas(delta, done);
                    }
                });
    }

    private static void failForEver(ModelNode node, long from) {
        node.call(STORE, cas(ModelNode.KEY, from, 0), answer -> failForEver(node, from - 1));
    }

    private static void repeatUntilOk(ModelNode node, ObjectNode cas, Runnable done) {
        node.call(STORE, cas, answer -> {
            if (ModelNode.isOk(answer)) {
                done.run();
            } else {
                repeatUntilOk(node, cas, done);
            }
        });
    }

    /** Only n0 writes. The bug is that n1 passes each delta on to it, and also to n2, which passes it on again. */
    @Test
    void theWriteOfAPeersDeltaIsNoRetry() throws IOException {
        for (int seed : new int[] {0, 4, 8, 12}) { // small deltas, and one client for each node
            Simulation simulation = new Simulation(new Setup(Design.SHARED_KEY, Set.of(), Set.of(), seed),
                    (node, number, delta, done) -> passOnToN0(node, delta, done));

            assertThat(simulation.run().valid()).as("seed %d", seed).isEqualTo(Verdict.INVALID);
            assertThat(simulation.diagnose().orElseThrow().finding()).as("seed %d", seed)
                    .doesNotContain("wrote one delta");
        }
    }

    private static void passOnToN0(ModelNode node, long delta, Runnable done) {
        if (node.name().equals("n0")) {
            node.addByCas(delta, done);
            return;
        }
        node.call("n0", body("add").put("delta", delta), answer -> done.run());
        if (node.name().equals("n1")) {
            node.call("n2", body("add").put("delta", delta), answer -> { });
        }
    }

    @Test
    void aDuplicateOfAFatalReplyIsNoCauseOfTheCrash() throws IOException {
        assertNeverBlamedFor(CauseKind.CRASH_ON_DUPLICATE, 100,
                seed -> new Setup(Design.DELTAS, Set.of(), Set.of(FaultKind.DUPLICATE), seed),
                (node, number, delta, done) -> {
                    if (number == 1) {
                        node.callWithoutTimeout(STORE, write("log", delta), answer -> { });
                    } else if (number == 8) {
                        node.callWithoutTimeout(STORE, write("log", delta), answer -> {
                            throw new IllegalStateException("dies of the first reply");
                        });
                    }
                    node.addInMemory(delta, done);
                });
    }

    /** The adds go to one key and the reads to another, so every read answers 0. */
    @Test
    void aLossFromBeforeAKillIsNoLossInTheRestart() throws IOException {
        assertNeverBlamedFor(CauseKind.RESTART, 40,
                seed -> new Setup(Design.SHARED_KEY, Set.of(), Set.of(FaultKind.KILL), seed),
                (node, number, delta, done) -> node.call(STORE, write("elsewhere", number), answer -> done.run()));
    }

    private static void assertNeverBlamedFor(CauseKind kind, int seeds, Function<Integer, Setup> setups,
            ModelNode.Adder adder) throws IOException {
        int failed = 0;
        for (int seed = 0; seed < seeds; seed++) {
            Simulation simulation = new Simulation(setups.apply(seed), adder);
            if (simulation.run().valid() != Verdict.VALID) {
                CauseResult cause = simulation.diagnose().orElseThrow();
                String text = String.join("\n", cause.lines());
                assertThat(cause.kind()).as("seed %d:%n%s", seed, text).isNotEqualTo(kind.toString());
                failed++;
            }
        }
        assertThat(failed).isPositive();
    }
}
