package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.Numbers;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws a word-sized curve, scaled from zero to its maximum. Stateless. */
final class Sparkline {
    private static final int WIDTH = 96;
    private static final int HEIGHT = 22;
    private static final int MOST_POINTS = 48;
    private static final double EDGE = 1.5;

    private Sparkline() {
    }

    /** An inline SVG, or nothing for fewer than two values. */
    static Html of(double[] values) {
        if (values.length < 2) {
            return Html.NONE;
        }
        double[] means = means(values);
        double top = Arrays.stream(means).max().orElse(0);
        double perUnit = top > 0 ? (HEIGHT - 2 * EDGE) / top : 0;
        String points = IntStream.range(0, means.length).mapToObj(i -> String.format(Locale.ROOT, "%.1f,%.1f",
                EDGE + (WIDTH - 2 * EDGE) * i / (means.length - 1), HEIGHT - EDGE - perUnit * means[i]))
                .collect(Collectors.joining(" "));
        return Html.of("""
                <svg class="spark" width="%1$s" height="%2$s" viewBox="0 0 %1$s %2$s" role="img">\
                <title>operations a second, %3$s at most</title><polyline points="%4$s"/></svg>""",
                WIDTH, HEIGHT, Numbers.format(Math.rint(top)), points);
    }

    /** Reduces a long series to {@link #MOST_POINTS} means. */
    private static double[] means(double[] values) {
        int parts = Math.min(MOST_POINTS, values.length);
        return IntStream.range(0, parts).mapToDouble(part -> Arrays.stream(values, part * values.length / parts,
                (part + 1) * values.length / parts).average().orElse(0)).toArray();
    }
}
