package gcounter.lab.measurement;

import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;

/**
 * A unit of JMH: a rate such as {@code ops/s}, or a time such as {@code us/op}. Immutable.
 *
 * @param nanos the length of its unit of time
 */
public record Unit(boolean isRate, double nanos) {
    private static final Map<String, Double> NANOS = Map.of("ns", 1.0, "us", 1e3, "µs", 1e3, "ms", 1e6, "s", 1e9,
            "min", 60e9, "hr", 3600e9, "day", 86_400e9);

    /** Empty for any other unit. */
    public static Optional<Unit> parse(String text) {
        boolean isRate = text.startsWith("ops/");
        return Optional.ofNullable(NANOS.get(text.replaceFirst("^ops/|/op$", "")))
                .map(nanos -> new Unit(isRate, nanos));
    }

    /** Converts values between two rates or two times. Empty for any other pair of units. */
    static Optional<DoubleUnaryOperator> conversion(String from, String to) {
        return parse(from).flatMap(source -> parse(to).filter(target -> target.isRate == source.isRate).map(target -> {
            double factor = source.isRate ? target.nanos / source.nanos : source.nanos / target.nanos;
            return value -> value * factor;
        }));
    }

    /** A value in this unit, as operations per microsecond. */
    public double perMicrosecond(double value) {
        return (isRate ? value : 1 / value) * (NANOS.get("us") / nanos);
    }
}
