package gcounter.bench.published;

import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * A ratio with its interval, as {@code doc/statistics.md} and the javadoc of {@code PairedRounds} describe it. It is
 * worked out with none of the product's code.
 */
record ExpectedRatio(double value, double low, double high) {
    /** Returns the ratio of two sides that have the same rounds. */
    static ExpectedRatio of(double[] ours, double[] theirs) {
        int rounds = ours.length;
        double[] logs = IntStream.range(0, rounds).mapToDouble(i -> Math.log(ours[i] / theirs[i])).sorted().toArray();
        double ofMeans = RawResults.mean(ours) / RawResults.mean(theirs);
        double floor = logs[winsorized(rounds)];
        double ceiling = logs[rounds - 1 - winsorized(rounds)];
        double[] capped = DoubleStream.of(logs).map(log -> Math.min(log, ceiling)).toArray();
        double[] raised = DoubleStream.of(logs).map(log -> Math.max(log, floor)).toArray();
        double[] both = DoubleStream.of(capped).map(log -> Math.max(log, floor)).toArray();
        double low = Math.exp(RawResults.mean(capped) - error(capped));
        double high = Math.exp(RawResults.mean(raised) + error(raised));
        return new ExpectedRatio(Math.exp(RawResults.mean(both)), Math.min(low, ofMeans), Math.max(high, ofMeans));
    }

    private static int winsorized(int rounds) {
        return Math.min(rounds / 5, 2);
    }

    private static double error(double[] logs) {
        int rounds = logs.length;
        double mean = RawResults.mean(logs);
        double squares = DoubleStream.of(logs).map(log -> (log - mean) * (log - mean)).sum();
        double t = TDistribution.of(rounds - 1 - winsorized(rounds)).inverseCumulativeProbability(0.975);
        double error = t * Math.sqrt(squares / rounds / (rounds - 1));
        return Math.max(error, Math.min(1.5 * error, Math.max(0.024, 0.4 * Math.abs(mean))));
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
