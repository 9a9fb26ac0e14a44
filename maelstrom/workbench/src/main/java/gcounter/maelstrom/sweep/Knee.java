package gcounter.maelstrom.sweep;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.RateResult.Limit;
import gcounter.maelstrom.run.Bottleneck;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the knee of a series: the highest rate that it carries. At that rate, the tests are valid, 99 % of the
 * scheduled operations begin, and the 99th percentile latency of adds and reads together is within ten times the best
 * of the series.
 *
 * <p>Unlike a fitted curve, this rule means the same for three rates and for thirty, and a reader of the table can
 * check it. Stateless.
 */
final class Knee {
    static final double MISSING = 0.01;
    static final double SLOWER = 10;
    /** The index of the knee if the series carries no rate. */
    static final int NONE = -1;

    private Knee() {
    }

    static boolean carried(RateStep step, double mostP99) {
        return step.keptUp() && step.valid() == Verdict.VALID && step.p99() <= mostP99;
    }

    /** Returns the index of the knee in a search: that of the last rate before the first that is not carried. */
    static int of(List<RateStep> steps, double mostP99) {
        return (int) IntStream.range(0, steps.size()).takeWhile(i -> carried(steps.get(i), mostP99)).count() - 1;
    }

    /** Returns the index of the knee among steps in rising order of their rates, or {@link #NONE}. */
    static int of(List<RateStep> steps) {
        double best = steps.stream().filter(RateStep::keptUp).mapToDouble(RateStep::p99).filter(Double::isFinite)
                .min().orElse(Double.NaN);
        return IntStream.range(0, steps.size()).filter(i -> carried(steps.get(i), SLOWER * best)).max().orElse(NONE);
    }

    /** The limit of the tests above a knee, unless it was the nodes in most. The knee is then only a lower bound. */
    static Optional<Limit> outsideLimit(List<TestFigures> failed) {
        List<Limit> outside = failed.stream().map(test -> Bottleneck.of(test.results()))
                .filter(limit -> limit != Limit.NODE).sorted().toList();
        return 2 * outside.size() >= failed.size() ? outside.stream().findFirst() : Optional.empty();
    }
}
