package gcounter.lab.stats;

/**
 * A ratio with its significance. Immutable.
 *
 * @param p the probability of so large a difference between equal sides; 1 if the interval holds 1, NaN without one
 */
public record Estimate(Ratio ratio, double p) {
    static Estimate withoutInterval(double value, int rounds) {
        return new Estimate(Ratio.withoutInterval(value, rounds), Double.NaN);
    }

    /** For an interval that leaves nothing to chance. */
    static Estimate certain(Ratio ratio) {
        return new Estimate(ratio, ratio.holds(1) ? 1 : 0);
    }

    /**
     * Derives p from the interval, so a widened interval raises it.
     *
     * @param tested the mean behind the end that is nearer to 1
     */
    static Estimate of(Ratio ratio, Mean tested) {
        double nearerEnd = ratio.value() > 1 ? ratio.low() : ratio.high();
        if (ratio.holds(1) || nearerEnd == ratio.value()) {
            return certain(ratio);
        }
        double errors = Math.abs(Math.log(ratio.value()) / Math.log(ratio.value() / nearerEnd));
        return new Estimate(ratio, tested.probabilityBeyond(errors));
    }
}
