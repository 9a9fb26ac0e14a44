package gcounter.maelstrom.cause;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A node with two mistakes gets a cause that it really has, and that can produce the symptom in the verdict. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
class TwoMistakesTest {
    /** A duplicate that counts and gossip that is lost blur each other, so only one test in twenty proves either. */
    private static final int MOST_SEEDS = 100;
    private static final Pattern NAMED_READ = Pattern.compile("Read (\\d+) at ");

    /** The symptoms that a verdict may name, each with the kinds of cause that can produce it. */
    private enum Complaint {
        CRASH(CauseKind.CRASH_ON_DUPLICATE, CauseKind.AFTER_FAULT),
        FAILED_OPERATIONS(CauseKind.NO_TIMEOUT, CauseKind.STUCK_KEY, CauseKind.AFTER_FAULT),
        SECOND_REPLY(CauseKind.SECOND_REPLY),
        FALLING_READ(CauseKind.OVERWRITE, CauseKind.LATE_GOSSIP, CauseKind.UNREACHABLE_PEER, CauseKind.RESTART),
        HIGH_READ(CauseKind.APPLIED_TWICE, CauseKind.ERROR_BUT_APPLIED),
        LOW_READ(CauseKind.STALE_ANSWER, CauseKind.FAILED_CAS, CauseKind.EARLY_ACK, CauseKind.OVERWRITE,
                CauseKind.LATE_GOSSIP, CauseKind.LOST_GOSSIP, CauseKind.UNREACHABLE_PEER, CauseKind.RESTART),
        READ_BETWEEN_SUMS(CauseKind.values());

        final ImmutableSet<CauseKind> causes;

        Complaint(CauseKind... causes) {
            this.causes = ImmutableSet.copyOf(causes);
        }

        /** Reads the verdict as a user does. */
        static Complaint of(TestResults results) {
            String reason = results.workload().reason();
            if (results.nodes().crash() != null) {
                return CRASH;
            } else if (results.workload().valid() != Verdict.INVALID) {
                return FAILED_OPERATIONS;
            } else if (reason.contains("once more")) {
                return SECOND_REPLY;
            } else if (reason.contains("a read there had answered")) {
                return FALLING_READ;
            } else if (reason.contains("can't be a sum")) {
                return READ_BETWEEN_SUMS;
            }
            return reason.contains("come to only") ? HIGH_READ : LOW_READ;
        }
    }

    static Stream<Arguments> pairs() {
        return Sets.combinations(EnumSet.allOf(Mistake.class), 2).stream().map(List::copyOf)
                .filter(pair -> pair.get(0).design == pair.get(1).design)
                .map(pair -> Arguments.of(pair.get(0), pair.get(1)));
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void theCauseExplainsWhatTheVerdictNames(Mistake one, Mistake other) throws IOException {
        int firstSeed = one.ordinal() + other.ordinal(); // so that few seeds cover all clients and deltas
        List<String> own = List.of(one.kind.toString(), other.kind.toString());
        boolean isFound = false;
        for (int tried = 0; tried < Seeds.times(2) || !isFound && tried < MOST_SEEDS; tried++) {
            Setup setup = Setup.of(firstSeed + tried, one, other);
            Simulation simulation = new Simulation(setup);
            TestResults results = simulation.run();
            if (results.valid() != Verdict.VALID) {
                CauseResult cause = simulation.diagnose().orElseThrow();
                check(setup, results, cause);
                isFound |= own.contains(cause.kind());
            }
        }

        assertThat(isFound).as("the cause of either mistake, from seed %d on", firstSeed).isTrue();
    }

    /** In these tests a harmless duplicate arrives shortly before the failure. */
    @ParameterizedTest
    @CsvSource({"INIT_PASSES_ON_ERROR, 30", "CRASHES_ON_TIMEOUT, 34"})
    void aDuplicateIsNotBlamedForAnotherFailure(Mistake mistake, long seed) throws IOException {
        Simulation simulation = new Simulation(Setup.of(seed, Mistake.RETRIES_APPLIED_CAS, mistake));
        simulation.run();
        assertThat(simulation.diagnose().orElseThrow().kind()).isEqualTo("after-fault");
    }

    private static void check(Setup setup, TestResults results, CauseResult cause) {
        Complaint symptom = Complaint.of(results);
        String reason = String.valueOf(results.workload().reason());
        String description = setup + "\n" + symptom + ": " + reason + "\n" + String.join("\n", cause.lines());
        Set<CauseKind> right = EnumSet.copyOf(kindsOf(setup));
        right.retainAll(symptom.causes);
        right.add(CauseKind.UNKNOWN);
        assertThat(cause.kind()).as(description).isIn(right.stream().map(CauseKind::toString).toList());
        assertThat(cause.lines()).as(description).hasSizeLessThanOrEqualTo(DiagnosisTest.MAX_LINES);
        Matcher read = NAMED_READ.matcher(reason);
        if (symptom != Complaint.CRASH && read.find()) {
            assertThat(cause.operation()).as(description).isEqualTo(Integer.valueOf(read.group(1)));
        }
    }

    /** The faults for one mistake may expose a third: a CAS loop counts twice if it misses a {@code cas_ok}. */
    private static Set<CauseKind> kindsOf(Setup setup) {
        Set<CauseKind> kinds = EnumSet.of(CauseKind.AFTER_FAULT);
        setup.mistakes().forEach(mistake -> kinds.add(mistake.kind));
        if (setup.design() == Design.SHARED_KEY
                && !Collections.disjoint(setup.faults(), Mistake.RETRIES_APPLIED_CAS.faults)) {
            kinds.add(CauseKind.APPLIED_TWICE);
        }
        // One add's CAS fails with the delta of another, which is acknowledged all the same.
        if (setup.mistakes().equals(Set.of(Mistake.FALLS_SILENT_ON_ERROR, Mistake.RACE_BEFORE_THE_STORE))) {
            kinds.add(CauseKind.FAILED_CAS);
        }
        return kinds;
    }
}
