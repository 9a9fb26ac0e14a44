package gcounter.lab.stats;

import com.google.common.math.Quantiles;
import com.google.common.primitives.Doubles;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The values that lie far from the median of a list, if all of them lie on the same side. Noise scatters both ways, but
 * a JIT compiler that sometimes produces bad code does not. Immutable.
 *
 * @param positions in the list, from 0; empty if no value is far off, or if some are on each side
 * @param factors   each of them, divided by the median
 */
public record Outliers(List<Integer> positions, List<Double> factors) {
    private static final double FAR = Math.log(1.5);
    /** With fewer values, the median says too little. */
    private static final int LEAST_VALUES = 5;
    private static final Outliers NONE = new Outliers(List.of(), List.of());

    /** Ignores values that are not finite and positive. */
    public static Outliers of(List<Double> values) {
        double[] logarithms = values.stream().mapToDouble(Math::log).toArray();
        double[] known = Arrays.stream(logarithms).filter(Double::isFinite).toArray();
        if (known.length < LEAST_VALUES) {
            return NONE;
        }
        double median = Quantiles.median().compute(known);
        List<Integer> far = IntStream.range(0, logarithms.length)
                .filter(i -> Double.isFinite(logarithms[i]) && Math.abs(logarithms[i] - median) > FAR).boxed().toList();
        List<Double> factors = far.stream().map(i -> Math.exp(logarithms[i] - median)).toList();
        boolean isOneSided = factors.stream().map(factor -> factor > 1).distinct().count() == 1;
        return isOneSided ? new Outliers(far, factors) : NONE;
    }

    /**
     * Names the outliers, if there are any.
     *
     * @param noun "round" or "fork"
     */
    public Optional<String> sentence(String noun, String subject) {
        if (positions.isEmpty()) {
            return Optional.empty();
        }
        List<String> numbers = positions.stream().map(position -> Integer.toString(position + 1)).toList();
        int last = numbers.size() - 1;
        String places = last == 0 ? noun + " " + numbers.getFirst()
                : noun + "s " + String.join(", ", numbers.subList(0, last)) + " and " + numbers.get(last);
        String times = new ForkValues(Doubles.toArray(factors)).range();
        return Optional.of("In " + places + ", " + subject + " is " + times + " times its median.");
    }
}
