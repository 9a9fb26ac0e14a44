package gcounter.lab.document.plot;

import gcounter.lab.document.text.Html;
import gcounter.services.json.Json;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The data of an interactive chart, which {@code charts.js} draws in the colours of {@code page.css}. One thread.
 *
 * @param series the lines and points
 * @param spans  the periods of faults
 */
public record Chart(String title, Axis x, Axis y, List<Series> series, List<Span> spans) {
    private static final MathContext DIGITS = new MathContext(6);
    private static final double HAIR = 1.00002;

    /** What equal distances on an axis mean: equal differences, equal ratios, or operations ten times rarer. */
    public enum Scale { LINEAR, LOG, RARITY }

    /** @param label what is measured, with its unit in parentheses at the end */
    public record Axis(String label, Scale scale) {
    }

    /** How a series is drawn. Rings and crosses mark special points. */
    enum Kind { LINE, DASHES, DOTTED_LINE, POINTS, RANGES, RINGS, CROSSES }

    record Series(String name, Kind kind, String color, List<BigDecimal> x, List<BigDecimal> y) {
    }

    record Span(String name, String color, double from, double to) {
    }

    public Chart(String title, Axis x, Axis y) {
        this(title, x, y, new ArrayList<>(), new ArrayList<>());
    }

    /** The colour of the n-th series; colours repeat after eight. A name such as "green" is a colour too. */
    public static String color(int place) {
        return "c" + place % 8;
    }

    /** A line through all points; it stops at each NaN and goes on after it. */
    public Chart line(String name, String color, double[] xs, double[] ys) {
        return add(name, Kind.LINE, color, xs, ys);
    }

    public Chart dashes(String name, String color, double[] xs, double[] ys) {
        return add(name, Kind.DASHES, color, xs, ys);
    }

    /** A line with a dot at each point. */
    public Chart dottedLine(String name, String color, double[] xs, double[] ys) {
        return add(name, Kind.DOTTED_LINE, color, xs, ys);
    }

    /** Small translucent points. There should be a few thousand at most. */
    public Chart points(String name, String color, double[] xs, double[] ys) {
        return add(name, Kind.POINTS, color, xs, ys);
    }

    /** An upright line at each x. */
    public Chart ranges(String name, String color, double[] xs, double[] lows, double[] highs) {
        // A series has one value for each x, so the high value is shifted slightly to the right.
        return add(name, Kind.RANGES, color,
                Arrays.stream(xs).flatMap(at -> DoubleStream.of(at, at * HAIR)).toArray(),
                IntStream.range(0, 2 * xs.length).mapToDouble(i -> (i % 2 == 0 ? lows : highs)[i / 2]).toArray());
    }

    /** A ring around a point. */
    public Chart ring(String name, String color, double atX, double atY) {
        return add(name, Kind.RINGS, color, new double[] {atX}, new double[] {atY});
    }

    /** A cross over each point. */
    public Chart crosses(String name, String color, double[] xs, double[] ys) {
        return add(name, Kind.CROSSES, color, xs, ys);
    }

    private Chart add(String name, Kind kind, String color, double[] xs, double[] ys) {
        series.add(new Series(name, kind, color, numbers(xs), numbers(ys)));
        return this;
    }

    /** Rounds to six digits, and replaces NaN with null, because JSON has no NaN. */
    private static List<BigDecimal> numbers(double[] values) {
        return Arrays.stream(values).mapToObj(value -> Double.isFinite(value) ? new BigDecimal(value).round(DIGITS)
                .stripTrailingZeros() : null).toList();
    }

    /** Marks a span of time with a bar above the chart. Spans with the same name share a lane. */
    public Chart span(String name, String color, double from, double to) {
        spans.add(new Span(name, color, from, to));
        return this;
    }

    /** The element that the script draws in. Its text is the fallback for browsers without scripts. */
    public Html html() {
        if (series.stream().flatMap(one -> one.y.stream()).allMatch(Objects::isNull)) {
            return Html.of("<p>%s: there is nothing to show.</p>", title);
        }
        return Html.of("<div class=\"chart\" data-chart=\"%s\">%s: a curve that a script draws.</div>",
                Json.MAPPER.writeValueAsString(this), title);
    }
}
