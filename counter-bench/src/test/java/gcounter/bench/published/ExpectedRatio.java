package gcounter.bench.published;

import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.TDistribution;

/**
 * A ratio with its interval, as {@code doc/statistics.md} and the javadoc of {@code PairedRounds} describe it. It is
 * worked out with none of the product's code.
 */
record ExpectedRatio(double value, double low, double high) {
    /** Returns the ratio of the rounds that both sides have: of all of them, and trimmed. Either may be published. */
    static List<ExpectedRatio> candidates(double[] ours, double[] theirs) {
        int rounds = Math.min(ours.length, theirs.length);
        double[] logs = IntStream.range(0, rounds).mapToDouble(i -> Math.log(ours[i] / theirs[i])).sorted().toArray();
        double ofMeans = RawResults.mean(Arrays.copyOf(ours, rounds)) / RawResults.mean(Arrays.copyOf(theirs, rounds));
        return List.of(yuen(logs, 0, ofMeans), yuen(logs, rounds < 7 ? 0 : rounds / 5, ofMeans));
    }

    private static ExpectedRatio yuen(double[] logs, int trimmed, double ofMeans) {
        double[] kept = Arrays.copyOfRange(logs, trimmed, logs.length - trimmed);
        double[] winsorized = DoubleStream.of(logs)
                .map(log -> Math.max(kept[0], Math.min(kept[kept.length - 1], log))).toArray();
        double centre = RawResults.mean(winsorized);
        double squares = DoubleStream.of(winsorized).map(log -> (log - centre) * (log - centre)).sum();
        double t = new TDistribution(kept.length - 1).inverseCumulativeProbability(0.975);
        double error = t * Math.sqrt(squares / kept.length / (kept.length - 1));
        double mean = RawResults.mean(kept);
        double widened = Math.max(error, Math.min(1.5 * error, Math.max(0.024, 0.4 * Math.abs(mean))));
        return new ExpectedRatio(Math.exp(mean), Math.min(Math.exp(mean - widened), ofMeans),
                Math.max(Math.exp(mean + widened), ofMeans));
    }

    /** Returns the numbers of a label: the factor and its interval, or only the interval if it names no factor. */
    double[] numbers(boolean hasFactor) {
        if (!hasFactor) {
            return new double[] {low, high};
        }
        return value > 1 ? new double[] {value, low, high} : new double[] {1 / value, 1 / high, 1 / low};
    }

    /** Returns whether a label may use this word. */
    boolean allows(String word, boolean moreIsBetter) {
        boolean isWithin5Percent = low >= 1 / 1.05 && high <= 1.05;
        return switch (word) {
            case "better" -> moreIsBetter ? low > 1 : high < 1;
            case "worse" -> moreIsBetter ? high < 1 : low > 1;
            case "equal" -> isWithin5Percent;
            default -> low <= 1 && high >= 1 && !isWithin5Percent;
        };
    }
}
