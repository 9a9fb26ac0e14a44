package gcounter.bench.sweep;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import gcounter.maelstrom.check.Validity;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * What came of one rate of a series: the medians of its repetitions. Latencies are NaN where nothing that was due
 * after the warm-up was answered.
 *
 * @param p99Least the least p99 of a repetition
 * @param p99Most  the greatest
 * @param nodeCpu  microseconds of the nodes' processor time for each operation; NaN when it is not known
 * @param messages between servers, for each operation
 * @param keptUp   whether the operations that were due began, in most repetitions
 * @param limit    who was the limit, in the first repetition that did not keep up; or empty
 * @param valid    the worst verdict of a repetition
 */
@JsonNaming(PropertyNamingStrategies.KebabCaseStrategy.class)
record Step(double rate, double achieved, double p50, double p99, double p99Least, double p99Most,
            @JsonProperty("node-cpu-us-per-op") double nodeCpu,
            @JsonProperty("messages-per-operation") double messages, boolean keptUp, String limit, Validity valid) {
    static Step of(double rate, List<Outcome> outcomes) {
        double[] p99 = sorted(outcomes, Outcome::p99);
        boolean any = p99.length > 0;
        return new Step(rate, median(sorted(outcomes, Outcome::achieved)), median(sorted(outcomes, Outcome::p50)),
                median(p99), any ? p99[0] : Double.NaN, any ? p99[p99.length - 1] : Double.NaN,
                median(sorted(outcomes, Outcome::nodeCpu)), median(sorted(outcomes, Outcome::messages)),
                median(sorted(outcomes, Outcome::missing)) <= Knee.MISSING,
                outcomes.stream().filter(outcome -> !outcome.keptUp()).map(Outcome::limit).findFirst().orElse(""),
                outcomes.stream().map(Outcome::valid).reduce(Validity.VALID, Validity::and));
    }

    private static double[] sorted(List<Outcome> outcomes, ToDoubleFunction<Outcome> figure) {
        return outcomes.stream().mapToDouble(figure).filter(value -> !Double.isNaN(value)).sorted().toArray();
    }

    private static double median(double[] sorted) {
        if (sorted.length == 0) {
            return Double.NaN;
        }
        int half = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    }

    /** Whether anything was answered that was due after the warm-up, in any repetition. */
    boolean hasLatencies() {
        return !Double.isNaN(p99);
    }

    /** For people. */
    String verdict() {
        return valid.remark() + (hasLatencies() ? "" : ", " + Outcome.NO_LATENCIES);
    }
}
