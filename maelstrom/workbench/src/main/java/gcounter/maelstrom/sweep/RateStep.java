package gcounter.maelstrom.sweep;

import com.fasterxml.jackson.annotation.JsonValue;
import com.google.common.math.Quantiles;
import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.check.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The tests of one series at one rate, summarised by medians. A figure that no test measured is NaN. A test that was
 * too slow to have latencies counts as the slowest, so a median or a maximum may be infinite. Immutable.
 */
record RateStep(double rate, List<TestFigures> tests) {
    double median(SweepFigure figure) {
        return median(test -> test.ranked(figure));
    }

    private double median(ToDoubleFunction<TestFigures> figure) {
        double[] values = measured(figure).toArray();
        return values.length == 0 ? Double.NaN : Quantiles.median().compute(values);
    }

    private DoubleStream measured(ToDoubleFunction<TestFigures> figure) {
        return tests.stream().mapToDouble(figure).filter(value -> !Double.isNaN(value));
    }

    double least(SweepFigure figure) {
        return measured(test -> test.ranked(figure)).min().orElse(Double.NaN);
    }

    double most(SweepFigure figure) {
        return measured(test -> test.ranked(figure)).max().orElse(Double.NaN);
    }

    double achieved() {
        return median(SweepFigure.THROUGHPUT);
    }

    /** Returns the 99th percentile of adds and reads together, which decides the knee. */
    double p99() {
        return median(SweepFigure.P99);
    }

    /** Returns whether some tests have latencies of adds, while others were too slow for that. */
    boolean hasSomeTestsWithoutLatencies() {
        return Double.isFinite(least(SweepFigure.ADD_P99)) && Double.isInfinite(most(SweepFigure.ADD_P99));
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

    /** Returns the worst verdict, followed by the {@link #flaws}. */
    String verdict() {
        return String.join(", ", Stream.concat(Stream.of(valid().remark()), flaws().stream()).toList());
    }

    /** Returns a phrase for each thing that the figures leave out. */
    List<String> flaws() {
        long unsuccessful = unsuccessful();
        long withoutLatencies = tests.stream().filter(test -> Double.isNaN(test.get(SweepFigure.ADD_P99))).count();
        List<String> flaws = new ArrayList<>();
        if (unsuccessful > 0) {
            flaws.add(Numbers.format(unsuccessful) + " failed or timed out");
        }
        if (withoutLatencies > 0) {
            String share = withoutLatencies == tests.size() ? "" : " in " + withoutLatencies + " of " + tests.size();
            flaws.add(TestFigures.NO_LATENCIES + share);
        }
        return flaws;
    }

    /** Returns the share of the operations that failed or timed out. */
    double unsuccessfulShare() {
        return (double) unsuccessful() / Math.max(1, tests.stream().mapToLong(TestFigures::operations).sum());
    }

    private long unsuccessful() {
        return tests.stream().mapToLong(TestFigures::unsuccessful).sum();
    }

    @JsonValue
    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("rate", rate);
        Stream.of(SweepFigure.values()).forEach(figure -> json.put(figure.key(), median(figure)));
        json.put("p99-least", least(SweepFigure.P99));
        json.put("p99-most", most(SweepFigure.P99));
        json.put("kept-up", keptUp());
        json.put("limit", limit());
        json.put("valid", valid());
        return json;
    }
}
