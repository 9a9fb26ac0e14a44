package gcounter.maelstrom.cause;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.common.collect.Iterables;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Downtime;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.LiveLog;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.testkit.BadJson;
import gcounter.testkit.TestSize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A node with one mistake gets its own cause, and never another one. */
@Execution(ExecutionMode.CONCURRENT)
class DiagnosisTest {
    static final int MAX_LINES = 36;

    private static final Pattern STALE_COUNT = Pattern.compile("more messages, with (\\d+) stale answer");
    private static final Pattern NAMED_READ = Pattern.compile("Read \\d+ at n\\d ");
    private static final int FAILURES = Seeds.times(10);

    private static List<Mistake> mistakes() {
        return TestSize.sample(6, List.of(Mistake.values()));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void anyFieldOfAMessageMayHaveAnyValue(Mistake mistake) throws IOException {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        Simulation simulation = new Simulation(Setup.of(1, mistake));
        simulation.run();
        UnaryOperator<String> damage = body -> random.nextInt(4) == 0 ? BadJson.withOddValue(body, random) : body;

        assertThatCode(() -> simulation.diagnoseWithBodies(damage)).as("-Dseed=" + seed).doesNotThrowAnyException();
    }

    /** Small deltas and concurrent clients may hide a mistake, but they must not make it look like another. */
    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeGetsTrueFactsAndNoOtherCause(Mistake mistake) throws IOException {
        assertThat(checkedCauses(mistake, 0, 1)).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void withLargeDeltasAndOneClientForEachNodeAMistakeGetsItsOwnCause(Mistake mistake) throws IOException {
        List<CauseResult> causes = checkedCauses(mistake, mistake.needsConcurrency() ? 3 : 2, 4);

        long own = causes.stream().filter(cause -> is(cause, mistake.kind)).count();
        assertThat(own).as("%s", mistake).isGreaterThanOrEqualTo(mistake.isOftenHidden() ? 1 : FAILURES * 7 / 10);
    }

    @Test
    void aLeakedLockIsFoundThoughItWasBusyBefore() throws IOException {
        List<CauseResult> causes = checkedCauses(Mistake.LOCK_WITHOUT_LEASE, 1, 2);

        assertThat(causes).isNotEmpty().allMatch(cause -> is(cause, CauseKind.STUCK_KEY));
    }

    @Test
    void aPeersCounterIsNoTwinOfAnAdd() throws IOException {
        Simulation simulation = new Simulation(new Setup(Design.SHARED_KEY, Set.of(), Set.of(), 0),
                (node, number, delta, done) -> {
                    if (node.name().equals("n0")) {
                        node.addByCas(delta, () -> node.addByCas(delta, done));
                    } else {
                        node.call("n0", ModelNode.body("gossip").put("round", number), answer -> { });
                        node.addByCas(delta, done);
                    }
                });
        simulation.run();

        assertThat(simulation.diagnose().orElseThrow().finding()).isEqualTo("n0 wrote one delta to seq-kv twice");
    }

    /** Some mistakes show in only one test of ten. So it tries seeds until enough tests have failed. */
    private static List<CauseResult> checkedCauses(Mistake mistake, long firstSeed, long stride) throws IOException {
        List<CauseResult> causes = new ArrayList<>();
        for (int tried = 0; causes.size() < FAILURES && tried < 30 * FAILURES; tried++) {
            Setup setup = Setup.of(firstSeed + tried * stride, mistake);
            Simulation simulation = new Simulation(setup);
            if (simulation.run().valid() != Verdict.VALID) {
                CauseResult cause = simulation.diagnose().orElseThrow(() -> new AssertionError("no facts: " + setup));
                check(setup, mistake, cause);
                checkFacts(setup, simulation);
                causes.add(cause);
            }
        }
        return causes;
    }

    private static void check(Setup setup, Mistake mistake, CauseResult cause) {
        String text = String.join("\n", cause.lines());
        String description = setup + "\n" + text;
        assertThat(cause.kind()).as(description).isIn(mistake.kind.toString(), "unknown", "after-fault");
        if (is(cause, mistake.kind)) {
            assertThat(text.replace('\n', ' ')).as(description).contains(mistake.evidence);
        }
        assertThat(cause.lines()).as(description).hasSizeLessThanOrEqualTo(MAX_LINES);
    }

    /** The facts are in the order of time, and the journal has each message with that time and those names. */
    private static void checkFacts(Setup setup, Simulation simulation) {
        CauseResult facts = simulation.facts();
        List<TimedMessage> journal = simulation.journal();
        String description = setup + "\n" + String.join("\n", facts.lines());
        Matcher named = NAMED_READ.matcher(String.valueOf(simulation.trace().workload().reason()));
        if (named.find() && !facts.finding().contains(" failed")) {
            assertThat(facts.finding()).as(description).startsWith(named.group());
        }
        assertThat(facts.steps()).as(description).extracting(Step::time).isSorted();
        assertThat(facts.steps()).as(description).filteredOn(step -> step.message() != null).allSatisfy(step -> {
            TimedMessage message = journal.get(step.message().intValue());
            assertThat(step.who()).isEqualTo(message.src() + " → " + message.dest());
            assertThat(step.time()).isIn(Iterables.concat(List.of(message.sent()), message.received()));
        });
    }

    private static boolean is(CauseResult cause, CauseKind kind) {
        return cause.kind().equals(kind.toString());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"SUM_WITHOUT_BARRIER", "STORES_BUT_NEVER_LOADS"})
    void aShortJournalGivesTheSameCauseOrTheCommandForALongerOne(Mistake mistake) throws IOException {
        Simulation simulation = failed(mistake, 3);
        CauseResult whole = simulation.diagnose().orElseThrow();
        for (int kept : new int[] {0, 1, 7, 50, 200, 600}) {
            CauseResult cause = simulation.diagnose(kept).orElseThrow();
            if (kept == 0 || !(is(cause, mistake.kind) || cause.kind().equals(whole.kind()))) {
                assertThat(cause.kind()).as("%s with %d messages", mistake, kept).isIn("unknown", "after-fault");
                assertThat(cause.next().command()).contains(" --keep-messages ");
            }
        }
    }

    @Test
    void aLostAddShowsSinceWhenReadsLackItEvenWithoutAJournal() throws IOException {
        List<Step> steps = failed(Mistake.SENDS_ONCE, 2).diagnose(0).orElseThrow().steps();

        assertThat(steps.get(0).note()).endsWith("on, each is below the acknowledged sum");
        assertThat(Iterables.getLast(steps).note()).contains("is below");
    }

    @Test
    void theFactsDoNotTakeTheOnsetForTheTimeOfTheMistake() throws IOException {
        assertThat(String.join(" ", failed(Mistake.SENDS_ONCE, 2).facts().lines()))
                .containsIgnoringWhitespaces("stayed low from", "on, but the mistake may be earlier");
    }

    @Test
    void theFactsShowTheLossesAroundTheOnsetAndCountTheOthers() throws IOException {
        Simulation simulation = failed(Mistake.SENDS_ONCE, 2);
        CauseResult facts = simulation.facts();
        List<Long> lost = simulation.journal().stream().filter(message -> !message.dropped().isEmpty())
                .map(TimedMessage::id).toList();

        assertThat(facts.steps()).filteredOn(step -> step.note().startsWith("lost by")).extracting(Step::message)
                .isNotEmpty().doesNotContain(Iterables.getLast(lost));
        assertThat(String.join(" ", facts.lines()))
                .contains(lost.size() + " messages lost by --nemesis partition: " + lost.size() + " plus.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | stale: the newest value is …"n1":9}}
            true  | stale: older than …"n1":8}}, which it had seen
            """)
    void aStaleObjectAndItsNoteShowWhereTheyDiffer(boolean isRewind, String note) throws IOException {
        IntFunction<JsonNode> counts = own -> LiveLog.parse("{\"counts\":{\"n0\":32,\"n1\":" + own + "}}");
        TimedMessage stale = new TimedMessage(0, "seq-kv", "n0",
                "{\"type\":\"read_ok\",\"value\":" + counts.apply(7) + "}", 1, List.of(2L), List.of(),
                counts.apply(9), isRewind ? counts.apply(8) : null);

        Step step = Steps.of(failed(Mistake.NO_BARRIER, 0).trace(List.of(stale)).packets().get(0));

        assertThat(step.what()).isEqualTo("read_ok …\"n1\":7}}");
        assertThat(step.note()).isEqualTo(note);
    }

    /** One add of each node has no CAS, so some tests lose an update although no write lowers the key. */
    @Test
    void theValuesOfAnOverwriteShowWhereTheyDiffer() throws IOException {
        Set<String> shapes = new HashSet<>();
        for (int seed = 1; seed < 400; seed += 4) {
            Simulation simulation = new Simulation(new Setup(Design.SHARED_KEY, Set.of(), Set.of(), seed),
                    DiagnosisTest::addBlindlyOnce);
            simulation.run();
            Trace trace = simulation.trace(simulation.journal().stream().map(DiagnosisTest::withLongValue).toList());
            List<String> values = WrongRead.named(trace).stream().limit(1)
                    .flatMap(read -> Overwrite.find(trace, read).stream()).flatMap(cause -> cause.steps().stream())
                    .filter(step -> step.who().contains("seq-kv")).map(Step::what)
                    .filter(what -> what.startsWith("write") || what.startsWith("read_ok")).toList();

            assertThat(values).as("seed %d", seed).allMatch(what -> what.matches(".* …\"sum\":\\d+}}"));
            if (values.stream().filter(what -> what.startsWith("write")).count() == 2) {
                boolean areEqual = values.stream().distinct().count() < values.size();
                shapes.add(values.size() == 2 ? "lowering" : areEqual ? "equal writes" : "lost update");
            }
        }
        assertThat(shapes).containsExactlyInAnyOrder("lowering", "equal writes", "lost update");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void overwritesAreSaidToExplainOnlyAPartIfTheNodeAlsoIgnoresItsDeltas(boolean ignoresDeltas) throws IOException {
        int partial = 0;
        for (int seed = 0; seed < 32; seed++) {
            Simulation simulation = new Simulation(new Setup(Design.SHARED_KEY, Set.of(), Set.of(), seed),
                    (node, number, delta, done) -> addBlindlyOnce(node, number, ignoresDeltas ? 1 : delta, done));
            simulation.run();
            String text = String.join(" ", simulation.diagnose().map(CauseResult::lines).orElse(List.of()));
            if (text.contains("Overwrites lost at most")) {
                assertThat(text).as("seed %d", seed).containsPattern("add \\d+ +the largest add");
                partial++;
            }
        }
        assertThat(partial > 0).as("%d causes explain only a part", partial).isEqualTo(ignoresDeltas);
    }

    private static void addBlindlyOnce(ModelNode node, int number, long delta, Runnable done) {
        if (number != 3) {
            node.addByCas(delta, done);
            return;
        }
        node.callWithoutTimeout("seq-kv", ModelNode.body("read").put("key", "counter"), answer -> {
            long sum = answer.path("value").asLong() + delta;
            node.callWithoutTimeout("seq-kv", ModelNode.write("counter", sum), written -> done.run());
        });
    }

    /** Puts each value in a message to or from the store at the end of a long object. */
    private static TimedMessage withLongValue(TimedMessage message) {
        boolean isOfStore = message.src().equals("seq-kv") || message.dest().equals("seq-kv");
        String value = "(\"value\"|\"from\"|\"to\"):(\\d+)";
        String body = isOfStore ? message.body().replaceAll(value, "$1:{\"all_counts_so_far\":{\"sum\":$2}}")
                : message.body();
        return new TimedMessage(message.id(), message.src(), message.dest(), body, message.sent(), message.received(),
                message.dropped());
    }

    /** The node's stale answers between the first and the last line are either shown or counted. */
    @Test
    void theFactsCountTheStaleAnswersThatTheyLeaveOut() throws IOException {
        long counted = 0;
        for (int seed = 0; seed < 16; seed++) {
            Simulation simulation = new Simulation(Setup.of(seed, Mistake.SUM_WITHOUT_BARRIER));
            Symptom symptom = Symptom.of(simulation.run(), simulation.trace()).orElse(null);
            if (symptom != null) {
                List<Step> steps = NodeTimeline.of(simulation.trace(), symptom);
                long leftOut = steps.stream().flatMap(step -> STALE_COUNT.matcher(step.what()).results())
                        .mapToLong(count -> Long.parseLong(count.group(1))).sum();
                assertThat(leftOut).as("seed %d", seed).isEqualTo(staleInGaps(simulation.trace(), symptom, steps));
                counted += leftOut;
            }
        }
        assertThat(counted).isPositive();
    }

    private static long staleInGaps(Trace trace, Symptom symptom, List<Step> steps) {
        List<Long> shown = steps.stream().map(Step::message).toList();
        return trace.messagesAt(symptom.node(), symptom.end().time()).stream().map(Delivery::packet)
                .dropWhile(packet -> !shown.contains(packet.id()))
                .takeWhile(packet -> !Long.valueOf(packet.id()).equals(symptom.end().message()))
                .filter(packet -> packet.isStale() && !shown.contains(packet.id())).count();
    }

    @Test
    void theFactsShowTheKillOfAPeerBeforeTheOnset() throws IOException {
        int peersKilled = 0;
        for (int seed = 0; seed < 8; seed++) {
            Simulation simulation = new Simulation(Setup.of(seed, Mistake.INIT_WRITES_ZERO));
            TestResults results = simulation.run();
            Symptom symptom = Symptom.of(results, simulation.trace()).filter(found -> found.onset() != null)
                    .orElse(null);
            for (String node : symptom == null ? List.<String>of() : results.test().nodes()) {
                Optional<Downtime> kill = simulation.trace().lastKill(node, symptom.onset().firstWrong.end());
                if (kill.isPresent() && !node.equals(symptom.node())) {
                    assertThat(simulation.facts().steps()).as("seed %d", seed)
                            .anyMatch(step -> step.who().equals(node) && step.time() == kill.get().time());
                    peersKilled++;
                }
            }
        }
        assertThat(peersKilled).isPositive();
    }

    @ParameterizedTest
    @EnumSource(names = {"PARTITION", "KILL", "LOSS", "KV_OUTAGE"})
    void aLostMessageNamesItsFaultAndOneOnItsWayNone(FaultKind fault) throws IOException {
        Design design = fault == FaultKind.KV_OUTAGE ? Design.OWN_TOTAL : Design.GOSSIP;
        Simulation simulation = new Simulation(new Setup(design, Set.of(), Set.of(fault), 1));
        simulation.run();
        List<String> notes = simulation.trace().packets().stream().filter(packet -> !packet.isDelivered())
                .map(packet -> Steps.of(packet).note()).distinct().toList();

        assertThat(notes).first().isEqualTo("lost by --nemesis " + fault);
        assertThat(notes.subList(1, notes.size()))
                .isEqualTo(design == Design.GOSSIP ? List.of("had not arrived when the test ended") : List.of());
    }

    @Test
    void aFailedCasIsNamedAmongConcurrentAddsWithSmallDeltas() throws IOException {
        assertThat(checkedCauses(Mistake.ACKNOWLEDGES_FAILED_CAS, 1, 4)).extracting(CauseResult::kind)
                .containsOnly("failed-cas");
    }

    @Test
    void smallDeltasProveNoLostGossipButTheFactsShowIt() throws IOException {
        CauseResult cause = failed(Mistake.SENDS_ONCE, 0).diagnose().orElseThrow();

        assertThat(cause.kind()).isEqualTo("unknown");
        assertThat(String.join(" ", cause.lines())).contains("lost by --nemesis partition");
        assertThat(cause.next().command()).endsWith("--deltas large");
    }

    @ParameterizedTest
    @EnumSource(names = {"RACE", "RACE_BEFORE_THE_STORE"})
    void moreTimeIsNotSuggestedForAnAddThatIsLost(Mistake mistake) throws IOException {
        assertThat(failed(mistake, 1).diagnose().orElseThrow().next().command()).endsWith("--deltas large");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"node":"n1","total":0}    | early-ack
            {"node":"n0","total":0}    | unknown
            {"totals":{"n0":0,"n1":0}} | unknown
            {"totals":[0,0]}           | unknown
            {"sum-of-all":7}           | unknown
            """)
    void gossipThatMayOverwriteANodesOwnTotalRulesOutAnEarlyAck(String gossip, String kind) throws IOException {
        Simulation simulation = failed(Mistake.APPLIES_AFTER_ACKNOWLEDGING, 0);

        assertThat(simulation.diagnoseAfterGossip(gossip).orElseThrow().kind()).isEqualTo(kind);
    }

    /** A fault may kill several nodes at once. */
    @Test
    void aReadThatFallsIsNotBlamedOnTheKillOfAnotherNode() throws IOException {
        int explained = 0;
        for (int seed = 0; seed < 4 * FAILURES; seed++) {
            Simulation simulation = new Simulation(Setup.of(seed, Mistake.MEMORY_ONLY));
            simulation.run();
            Trace trace = simulation.trace();
            for (WrongRead read : fallenReads(trace)) {
                Optional<Cause> cause = Restart.find(trace, read);
                if (cause.isPresent()) {
                    assertThat(cause.get().finding()).as("seed %d", seed).startsWith(read.node());
                    explained++;
                }
            }
        }
        assertThat(explained).isPositive();
    }

    /** With these seeds, the kill comes before the node's first read. */
    @ParameterizedTest
    @ValueSource(ints = {161, 185, 826})
    void aRestartIsBlamedAlsoIfNobodyReadTheNodeBeforeItsKill(int seed) throws IOException {
        Simulation simulation = new Simulation(Setup.of(seed, Mistake.MEMORY_ONLY));
        simulation.run();

        CauseResult cause = simulation.diagnose().orElseThrow();

        assertThat(cause.finding()).endsWith("had a lower value after its restart than before");
        assertThat(cause.steps()).extracting(Step::note).doesNotContain("the last read before the kill");
    }

    /** The node's reads are low from its first kill on, so each later kill meets an older loss. */
    @Test
    void aNodeWithOnlyItsMemoryGetsTheRestartAsItsCauseAfterSeveralKills() throws IOException {
        int killedTwice = 0;
        for (int seed = 0; seed < 40; seed++) {
            Simulation simulation = new Simulation(new Setup(Design.DELTAS, Set.of(), Set.of(FaultKind.KILL), seed),
                    (node, number, delta, done) -> node.addAlone(delta, done));
            simulation.run();
            Trace trace = simulation.trace();
            WrongRead read = WrongRead.named(trace).get(0);
            if (trace.downtimes(read.node(), read.call().begin()).size() > 1) {
                assertThat(Restart.find(trace, read)).as("seed %d", seed).isPresent();
                killedTwice++;
            }
        }
        assertThat(killedTwice).isPositive();
    }

    /** The node sends many further messages together with the reply that breaks the check. */
    @ParameterizedTest
    @EnumSource(names = {"LATE_REPLIES", "SECOND_REPLIES", "UNKNOWN_REPLIES"})
    void theFactsEndWithTheRejectedReply(Check check) throws IOException {
        Simulation simulation = new Simulation(new Setup(Design.DELTAS, Set.of(), Set.of(), 0),
                (node, number, delta, done) -> {
                    boolean breaksCheck = node.name().equals("n0") && number == 3;
                    node.addInMemory(delta, breaksCheck ? () -> breakCheck(check, node, done) : done);
                });
        simulation.run();

        Step last = Iterables.getLast(simulation.facts().steps());
        List<TimedMessage> journal = simulation.journal();
        assertThat(last.note()).isEqualTo("fails the check " + check);
        assertThat(last.what()).isEqualTo("add_ok");
        assertThat(journal.get(last.message().intValue() + 1).body()).as("the next message").contains("filler");

        Step withoutJournal = Iterables.getLast(simulation.diagnose(0).orElseThrow().steps());
        assertThat(withoutJournal).isEqualTo(new Step(last.time(), null, last.who(), "a reply", last.note()));
    }

    private static void breakCheck(Check check, ModelNode node, Runnable done) {
        node.after(check == Check.LATE_REPLIES ? 5_200 : 1, () -> {
            done.run();
            if (check == Check.SECOND_REPLIES) {
                done.run();
            } else if (check == Check.UNKNOWN_REPLIES) {
                node.callWithoutTimeout("c0", ModelNode.body("add_ok").put("in_reply_to", 9_999), answer -> { });
            }
            for (int i = 0; i < 10; i++) {
                node.callWithoutTimeout("seq-kv", ModelNode.write("filler", i), answer -> { });
            }
        });
    }

    private static List<WrongRead> fallenReads(Trace trace) {
        return trace.workload().violationsOf(Check.READS_GOING_DOWN).stream()
                .flatMap(violation -> WrongRead.of(Check.READS_GOING_DOWN, violation, trace).stream()).toList();
    }

    @Test
    void aFailedInitNamesTheKillAndTheStoresError() throws IOException {
        Simulation simulation = failed(Mistake.INIT_PASSES_ON_ERROR, 0);
        assertThat(simulation.diagnose().orElseThrow().steps()).extracting(Step::what)
                .containsSubsequence("is killed", "error 22", "has failed");
        assertThat(simulation.diagnose(0).orElseThrow().steps()).extracting(Step::what)
                .containsExactly("is killed", "has failed");
    }

    /** Nodes that keep their adds in memory and poll empty keys are wrong without any concurrency. */
    @Test
    void advisesOneClientForEachNodeOnlyIfThereWereMore() throws IOException {
        assertThat(failed(Mistake.RACE, 1).diagnose().orElseThrow().advice()).contains("--concurrency 1n");
        Simulation oneClientEach = new Simulation(new Setup(Design.POLLED_KEYS, Set.of(Mistake.RACE), Set.of(), 0));
        assertThat(oneClientEach.run().valid()).isEqualTo(Verdict.INVALID);
        assertThat(oneClientEach.diagnose().orElseThrow().advice()).doesNotContain("1n");
    }

    /** The first test in which the mistake shows, among those with the clients and deltas of a seed. */
    private static Simulation failed(Mistake mistake, int firstSeed) throws IOException {
        for (int seed = firstSeed; seed < 400; seed += 4) {
            Simulation simulation = new Simulation(Setup.of(seed, mistake));
            if (simulation.run().valid() != Verdict.VALID) {
                return simulation;
            }
        }
        throw new AssertionError(mistake + " never shows");
    }
}
