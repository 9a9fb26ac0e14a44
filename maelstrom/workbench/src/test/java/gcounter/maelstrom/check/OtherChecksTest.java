package gcounter.maelstrom.check;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.results.LatencyResult;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import gcounter.testkit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogProcessor;
import org.HdrHistogram.HistogramLogReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OtherChecksTest {
    private static Timeline mixed() {
        return new Timeline().add(1, Outcome.OK).add(2, Outcome.FAIL).add(3, Outcome.INFO).add(4,
                Outcome.OPEN)
                .read(Outcome.OK).finalRead(3).finalRead(3).finalRead(Outcome.INFO);
    }

    @Test
    void falseBeatsUnknownBeatsTrue() {
        assertThat(Verdict.VALID.and(Verdict.UNKNOWN)).isEqualTo(Verdict.UNKNOWN);
        assertThat(Verdict.UNKNOWN.and(Verdict.VALID)).isEqualTo(Verdict.UNKNOWN);
        assertThat(Verdict.UNKNOWN.and(Verdict.INVALID)).isEqualTo(Verdict.INVALID);
        assertThat(Verdict.INVALID.and(Verdict.VALID)).isEqualTo(Verdict.INVALID);
        assertThat(Verdict.VALID.and(Verdict.VALID)).isEqualTo(Verdict.VALID);
    }

    @Test
    void statsCountEveryOperationTheFinalReadsIncluded() {
        assertThat(OutcomeChecks.stats(mixed().history)).isEqualTo(new StatsResult(Verdict.VALID, null, 8, 4, 1, 3,
                Map.of("add", new StatsResult(Verdict.VALID, null, 4, 1, 1, 2, null),
                        "read", new StatsResult(Verdict.VALID, null, 4, 3, 0, 1, null))));
    }

    @Test
    void statsAreInvalidWhenOneKindNeverSucceeds() {
        CheckResult result = OutcomeChecks.stats(new Timeline().add(1, Outcome.FAIL).read(Outcome.OK).history);
        assertThat(result.valid()).isEqualTo(Verdict.INVALID);
        assertThat(result.reason()).contains("add");
    }

    @Test
    void availabilityIsTheFractionThatSucceeded() {
        History half = mixed().history;
        assertThat(OutcomeChecks.availability(half, null).okFraction()).isEqualTo(0.5f);
        assertThat(OutcomeChecks.availability(half, null).valid()).isEqualTo(Verdict.VALID);
        assertThat(OutcomeChecks.availability(half, 0.5).valid()).isEqualTo(Verdict.VALID);
        assertThat(OutcomeChecks.availability(half, 0.51).valid()).isEqualTo(Verdict.INVALID);
        assertThat(OutcomeChecks.availability(half, 1.0).valid()).isEqualTo(Verdict.INVALID);
        assertThat(OutcomeChecks.availability(new Timeline().read(Outcome.OK).history, 1.0).valid())
                .isEqualTo(Verdict.VALID);
        assertThat(OutcomeChecks.availability(new History(), 1.0).okFraction()).isEqualTo(1.0f);
    }

    private static CheckResult availability(double demanded, int succeeded, int of) {
        Timeline timeline = new Timeline();
        for (int i = 0; i < of; i++) {
            timeline.read(i < succeeded ? Outcome.OK : Outcome.INFO);
        }
        return OutcomeChecks.availability(timeline.history, demanded);
    }

    /** In Clojure {@code (<= 0.9 (float 9/10))} is false, and {@code (<= 0.6 (float 6/10))} is true. */
    @Test
    void atTheDemandedPartAvailabilityIsJudgedInSinglePrecisionAsInMaelstrom() {
        assertThat(availability(0.9, 9, 10).valid()).isEqualTo(Verdict.INVALID);
        assertThat(availability(0.9, 9, 10).reason()).isEqualTo("9 of 10 operations succeeded; in single precision, "
                + "which Maelstrom uses, that is 0.8999999761581421, less than --availability demands.");
        assertThat(availability(0.9, 10, 11).valid()).isEqualTo(Verdict.VALID);
        assertThat(availability(0.6, 6, 10).valid()).isEqualTo(Verdict.VALID);
        assertThat(availability(0.75, 3, 4).valid()).isEqualTo(Verdict.VALID);
        assertThat(availability(0.6, 5, 10).reason())
                .isEqualTo("5 of 10 operations succeeded, fewer than --availability demands.");
        assertThat(availability(1, 10, 10).valid()).isEqualTo(Verdict.VALID);
        assertThat(availability(1, 999, 1000).valid()).isEqualTo(Verdict.INVALID);
        assertThat(availability(0, 0, 10).valid()).isEqualTo(Verdict.VALID);
    }

    @Test
    void latenciesCountFromTheIntendedStart() {
        History history = new History();
        int late = history.begin(Operation.ADD, 0, 0, 0, 9_000_000, 1);
        history.complete(late, 10_000_000, 1);
        int failed = history.begin(Operation.ADD, 0, 0, 0, 0, 1);
        history.complete(failed, 900_000_000, Outcome.INFO, History.TIMED_OUT);
        LatencyResult.Percentiles add = LatencyResult.of(new LatencySummary(history, 0), null).add();
        assertThat(add.count()).isEqualTo(1L);
        assertThat(add.max()).isBetween(9.99, 10.01);
        assertThat(add.p50()).isBetween(9.99, 10.01);
    }

    @Test
    void latenciesOfTheWarmUpDoNotCount() {
        History history = new History();
        history.complete(history.begin(Operation.ADD, 0, 0, 999, 999, 1), 5_000_000, 1);
        history.complete(history.begin(Operation.READ, 0, 0, 1000, 1000, 0), 2_001_000, 1);
        LatencyResult latencies = LatencyResult.of(new LatencySummary(history, 1000), null);
        assertThat(latencies.add().count()).isZero();
        assertThat(latencies.read().count()).isEqualTo(1);
        assertThat(latencies.all().max()).isBetween(1.99, 2.01);
    }

    @Test
    void latenciesAreKeptAsHdrHistogramsToolsReadThem(@TempDir Path directory) throws Exception {
        History history = new History();
        history.complete(history.begin(Operation.ADD, 0, 0, 0, 0, 1), 5_000_000, 1);
        Path file = directory.resolve("latency.hlog");
        new LatencySummary(history, 0).write(file);
        List<String> tags = new ArrayList<>();
        try (HistogramLogReader log = new HistogramLogReader(file.toFile())) {
            for (EncodableHistogram next = log.nextIntervalHistogram(); next != null;
                    next = log.nextIntervalHistogram()) {
                tags.add(next.getTag() + " " + ((Histogram) next).getTotalCount());
            }
        }
        assertThat(tags).containsExactly("null 1", "add 1", "read 0");
        Path percentiles = directory.resolve("percentiles");
        Thread tool = new HistogramLogProcessor(new String[] {"-i", file.toString(), "-o", percentiles.toString()});
        tool.start();
        Await.end(tool);
        assertThat(Files.readString(percentiles.resolveSibling("percentiles.hgrm")))
                .containsPattern("Total count +=  +1\\]");
    }
}
