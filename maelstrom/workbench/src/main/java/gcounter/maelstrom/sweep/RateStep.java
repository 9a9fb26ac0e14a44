package gcounter.maelstrom.sweep;

import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.math.Quantiles;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.LatencyResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The tests of one series at one rate, summarised by medians. A figure that no test measured is NaN. Immutable. */
record RateStep(double rate, List<TestFigures> tests) {
    double median(SweepFigure figure) {
        return median(test -> test.get(figure));
    }

    private double median(ToDoubleFunction<TestFigures> figure) {
        double[] values = measured(figure).toArray();
        return values.length == 0 ? Double.NaN : Quantiles.median().compute(values);
    }

    private DoubleStream measured(ToDoubleFunction<TestFigures> figure) {
        return tests.stream().mapToDouble(figure).filter(Double::isFinite);
    }

    double achieved() {
        return median(SweepFigure.THROUGHPUT);
    }

    double p50() {
        return median(SweepFigure.P50);
    }

    double p99() {
        return median(SweepFigure.P99);
    }

    double ofAdds(ToDoubleFunction<LatencyResult.Percentiles> percentile) {
        return median(test -> percentile.applyAsDouble(test.adds()));
    }

    double p99Least() {
        return measured(test -> test.get(SweepFigure.P99)).min().orElse(Double.NaN);
    }

    double p99Most() {
        return measured(test -> test.get(SweepFigure.P99)).max().orElse(Double.NaN);
    }

    boolean hasLatencies() {
        return !Double.isNaN(p99());
    }

    /** Returns whether most tests kept up with the rate. */
    boolean keptUp() {
        return median(TestFigures::missing) <= Knee.MISSING;
    }

    /** Returns the bottleneck of the first test that did not keep up, or an empty string. */
    String limit() {
        return tests.stream().filter(test -> !test.keptUp()).map(TestFigures::limit).findFirst().orElse("");
    }

    /** Returns the worst verdict. */
    Verdict valid() {
        return tests.stream().map(TestFigures::valid).reduce(Verdict.VALID, Verdict::and);
    }

    String verdict() {
        return valid().remark() + (hasLatencies() ? "" : ", " + TestFigures.NO_LATENCIES);
    }

    @JsonValue
    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("rate", rate);
        Stream.of(SweepFigure.values()).forEach(figure -> json.put(figure.key(), median(figure)));
        json.put("p99-least", p99Least());
        json.put("p99-most", p99Most());
        json.put("kept-up", keptUp());
        json.put("limit", limit());
        json.put("valid", valid());
        return json;
    }
}
