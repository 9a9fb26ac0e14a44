package gcounter.lab.document.plot;

import gcounter.lab.document.text.Html;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Draws values as labelled rows of dots on one axis: ratios with their intervals, or measurements. One thread. */
public final class DotPlot implements Drawing {
    private static final int ROW_GAP = 4;
    private static final int COLUMN_GAP = 10;
    private static final int TICK_WIDTH = 44;

    private final String title;
    private final double limit;
    /** The rows of each part, by their headings. */
    private final Map<Better, Map<String, List<Row>>> parts = new LinkedHashMap<>();

    /** The good side of a ratio. A plot has a part for each, so that "better" lies on one side of 1 in a part. */
    public enum Better {
        MORE("More is better", "← worse", "better →"), LESS("Less is better", "← better", "worse →");

        private final String title;
        private final String left;
        private final String right;

        Better(String title, String left, String right) {
            this.title = title;
            this.left = left;
            this.right = right;
        }
    }

    /**
     * One value.
     *
     * @param low    the lower end of its interval; NaN, like {@code high}, if it has none
     * @param points single measurements
     * @param text   the value in words
     * @param brief  takes the place of the text on narrow screens
     */
    public record Row(String label, String color, Better better, double low, double value, double high,
            List<Double> points, String text, String brief) {
        /** A row for a plot of absolute values, which has one part. */
        public Row(String label, String color, double low, double value, double high, List<Double> points,
                String text) {
            this(label, color, Better.MORE, low, value, high, points, text, text);
        }

        private String text(Screen screen) {
            return screen == Screen.WIDE ? text : brief;
        }
    }

    private DotPlot(String title, double limit) {
        this.title = title;
        this.limit = limit;
    }

    /** A plot of absolute values. */
    public static DotPlot ofValues(String title) {
        return new DotPlot(title, Double.NaN);
    }

    /**
     * A plot of ratios, with a line at 1.
     *
     * @param limit a larger factor is drawn as an arrow at the edge, so that small differences stay visible
     */
    public static DotPlot ofRatios(String title, double limit) {
        return new DotPlot(title, limit);
    }

    /** @param group the heading above the row; may be empty */
    public void add(String group, Row row) {
        Map<String, List<Row>> groups = parts.computeIfAbsent(row.better, _ -> new LinkedHashMap<>());
        groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(row);
    }

    private boolean hasRatios() {
        return !Double.isNaN(limit);
    }

    private Stream<Row> rows() {
        return parts.values().stream().flatMap(groups -> groups.values().stream()).flatMap(List::stream);
    }

    private Ruler ruler() {
        if (!hasRatios()) {
            return Ruler.fromZero(rows().flatMap(row -> Stream.concat(Stream.of(row.value), row.points.stream()))
                    .reduce(0.0, Math::max));
        }
        // A very wide interval is cut off and dashed. Otherwise it would squeeze all other rows.
        DoubleSummaryStatistics all = rows().flatMapToDouble(row -> DoubleStream.of(row.value,
                Math.max(row.low, row.value / 2), Math.min(row.high, row.value * 2)))
                .filter(ratio -> ratio > 0 && Double.isFinite(ratio)).summaryStatistics();
        double min = Math.max(1 / limit, Math.min(all.getMin(), 1 / 1.1));
        double max = Math.min(limit, Math.max(all.getMax(), 1.1));
        double leastSide = Math.pow(max / min, 0.3);
        return new Ruler(Math.min(min, 1 / leastSide) / 1.02, Math.max(max, leastSide) * 1.02, true);
    }

    private double widthOf(Function<Row, String> column) {
        return Canvas.LETTER * (1 + rows().map(column).mapToInt(String::length).max().orElse(0));
    }

    @Override
    public Html svg(Screen screen) {
        return new Layout(screen).draw();
    }

    /** The columns for one size of screen: labels, dots and texts. */
    private final class Layout {
        private final Canvas canvas = new Canvas();
        private final Ruler ruler = ruler();
        private final Screen screen;
        private final double left;
        private final double right;
        private final double[] ticks;
        private int top = Canvas.MARGIN;

        Layout(Screen screen) {
            this.screen = screen;
            left = Math.min(screen.width * 0.35, widthOf(Row::label)) + COLUMN_GAP;
            right = Math.max(left + TICK_WIDTH, screen.width - widthOf(row -> row.text(screen)) - COLUMN_GAP);
            double gap = TICK_WIDTH / (right - left);
            ticks = hasRatios() ? ruler.factors(gap) : valueTicks(gap);
        }

        /** Widens the gap for long labels, such as 0.00012. */
        private double[] valueTicks(double gap) {
            int letters = DoubleStream.of(ruler.ticks(gap)).mapToInt(tick -> Ruler.label(tick).length())
                    .max().orElse(0);
            return ruler.ticks(Math.max(gap, Canvas.LETTER * (letters + 1) / (right - left)));
        }

        Html draw() {
            if (!hasRatios()) {
                top += canvas.paragraph("head", top, textWidth(), title) + ROW_GAP;
            }
            parts.forEach((better, groups) -> {
                if (parts.size() > 1) {
                    top += canvas.paragraph("title", top + Canvas.LINE, textWidth(), better.title) + Canvas.LINE;
                }
                drawAxis(better);
                groups.forEach(this::drawGroup);
            });
            return canvas.svg(title, screen.width, top + Canvas.MARGIN);
        }

        private int textWidth() {
            return screen.width - 2 * Canvas.MARGIN;
        }

        private void drawAxis(Better better) {
            if (hasRatios()) {
                canvas.text("quiet end", x(1) - COLUMN_GAP, top + 7, better.left);
                canvas.text("quiet", x(1) + COLUMN_GAP, top + 7, better.right);
                top += Canvas.LINE;
            }
            for (double tick : ticks) {
                canvas.text("quiet middle", x(tick), top + 7, Ruler.label(tick) + (hasRatios() ? "×" : ""));
            }
            top += Canvas.LINE;
        }

        private void drawGroup(String heading, List<Row> rows) {
            if (!heading.isEmpty()) {
                top += canvas.paragraph("head", top + 2 * ROW_GAP, textWidth(), heading) + 3 * ROW_GAP;
            }
            rows.forEach(this::drawRow);
        }

        private void drawRow(Row row) {
            int height = canvas.paragraph("", top + ROW_GAP / 2, left - COLUMN_GAP, row.label) + ROW_GAP;
            double y = top + height / 2.0;
            canvas.line("faint", Canvas.MARGIN, top, screen.width - Canvas.MARGIN, top);
            for (double tick : ticks) {
                canvas.line(hasRatios() && tick == 1 ? "ink" : "faint", x(tick), top, x(tick), top + height);
            }
            for (int i = 0; i < row.points.size(); i++) {
                canvas.point(row.color, x(row.points.get(i)), y + (i % 3 - 1) * 4);
            }
            if (row.low < row.high) {
                boolean isCut = !ruler.contains(row.low) || !ruler.contains(row.high);
                canvas.line(row.color + (isCut ? " thick dashed" : " thick"), x(row.low), y, x(row.high), y);
            }
            if (ruler.contains(row.value)) {
                canvas.dot(row.color, x(row.value), y);
            } else if (!Double.isNaN(row.value)) {
                canvas.arrow(row.color, x(row.value), y, row.value > ruler.max());
            }
            canvas.text(hasRatios() && !row.color.equals("slate") ? row.color + " tip" : "", right + COLUMN_GAP, y,
                    row.text(screen));
            top += height;
        }

        private double x(double value) {
            return left + (right - left) * ruler.place(value);
        }
    }
}
