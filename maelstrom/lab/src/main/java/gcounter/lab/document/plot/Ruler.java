package gcounter.lab.document.plot;

import gcounter.lab.document.text.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.DoubleSummaryStatistics;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The axis of a {@link Drawing}: it places values, and chooses round values for the ticks. Immutable. */
record Ruler(double min, double max, boolean logarithmic) {
    /** Values that differ by more than this factor get a logarithmic axis. */
    private static final double WIDE_RANGE = 20;
    /** One tick shows no scale, so a lone power of ten gets neighbours at this factor. */
    private static final double NEIGHBOUR = 5;

    /** An axis for absolute values. It is logarithmic if they cover a wide range. */
    static Ruler of(DoubleStream values) {
        DoubleSummaryStatistics all = values.filter(Double::isFinite).summaryStatistics();
        return all.getMin() > 0 && all.getMax() > WIDE_RANGE * all.getMin()
                ? new Ruler(all.getMin() / 1.4, all.getMax() * 1.4, true) : fromZero(all.getMax());
    }

    static Ruler fromZero(double largest) {
        return new Ruler(0, largest > 0 ? largest * 1.05 : 1, false);
    }

    /** The position of a value, from 0 to 1. Values outside the axis are placed at its ends. */
    double place(double value) {
        double inside = Math.max(min, Math.min(max, value));
        return logarithmic ? Math.log(inside / min) / Math.log(max / min) : (inside - min) / (max - min);
    }

    boolean contains(double value) {
        return value >= min && value <= max;
    }

    /** Round values, at least {@code gap} apart as a share of the axis. */
    double[] ticks(double gap) {
        if (logarithmic) {
            return logarithmicTicks(gap);
        }
        double step = roundUp(gap * max);
        return IntStream.rangeClosed(0, (int) (max / step)).mapToDouble(i -> i * step).toArray();
    }

    private double[] logarithmicTicks(double gap) {
        double decades = gap * Math.log10(max / min);
        double base = Math.pow(10, Math.ceil(decades));
        double[] powers =
                IntStream.rangeClosed(-20, 20).mapToDouble(i -> Math.pow(base, i)).filter(this::contains).toArray();
        if (powers.length != 1 || decades > Math.log10(NEIGHBOUR)) {
            return powers;
        }
        double lone = powers[0];
        return DoubleStream.of(lone / NEIGHBOUR, lone, lone * NEIGHBOUR).filter(this::contains).toArray();
    }

    /** 1, and round factors to either side of it, at least {@code gap} apart as a share of the axis. */
    double[] factors(double gap) {
        double step = Math.pow(max / min, gap);
        return DoubleStream.iterate(1, factor -> factor <= Math.max(max, 1 / min), factor ->
                        factor * step <= 3 ? 1 + roundUp(factor * step - 1) : roundUp(factor * step))
                .flatMap(factor -> DoubleStream.of(factor, twoDigits(1 / factor)))
                .distinct().filter(this::contains).toArray();
    }

    private static double twoDigits(double value) {
        return BigDecimal.valueOf(value).round(new MathContext(2)).doubleValue();
    }

    /** The next of 1, 2, 5, 10, 20 and so on. */
    private static double roundUp(double value) {
        double unit = Math.pow(10, Math.floor(Math.log10(value)));
        return DoubleStream.of(unit, 2 * unit, 5 * unit).filter(round -> round >= value).findFirst().orElse(10 * unit);
    }

    /** A tick's label, such as {@code 2.5M}. */
    static String label(double value) {
        return value >= 1e3 && value < 1e6 ? Numbers.format(value / 1e3) + "k" : Numbers.brief(value);
    }
}
