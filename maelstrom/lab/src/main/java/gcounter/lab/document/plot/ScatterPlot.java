package gcounter.lab.document.plot;

import gcounter.lab.document.text.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;

/** Draws latency against another figure. Each variant has a dot for its p50, and a ring for its p99. One thread. */
public final class ScatterPlot implements Drawing {
    private static final int HEIGHT = 220;
    private static final int LEFT = 44;
    private static final int GAP = 6;
    private static final double TICK_GAP = 0.14;
    private static final List<String> COLORS =
            List.of("blue", "orange", "green", "purple", "teal", "ochre", "red", "slate");

    private final String vertical;
    private final String horizontal;
    private final List<Dot> dots = new ArrayList<>();

    private record Dot(String name, String details, String color, double x, double p50, double p99) {}

    /** Takes the titles of the axes. */
    public ScatterPlot(String vertical, String horizontal) {
        this.vertical = vertical;
        this.horizontal = horizontal;
    }

    /**
     * Adds a variant, unless one of its values is missing.
     *
     * @param details follows the name in the legend
     */
    public void add(String name, String details, double x, double p50, double p99) {
        if (DoubleStream.of(x, p50, p99).allMatch(Double::isFinite)) {
            dots.add(new Dot(name, details, COLORS.get(dots.size() % COLORS.size()), x, p50, p99));
        }
    }

    public int size() {
        return dots.size();
    }

    @Override
    public Html svg(Screen screen) {
        Canvas canvas = new Canvas();
        Ruler across = Ruler.fromZero(dots.stream().mapToDouble(Dot::x).max().orElse(0));
        Ruler up = Ruler.of(dots.stream().flatMapToDouble(dot -> DoubleStream.of(dot.p50, dot.p99)));
        int right = screen.width - Canvas.LINE;
        String heading = up.logarithmic() ? vertical + " (log scale)" : vertical;
        int top = canvas.paragraph("head", Canvas.MARGIN, right, heading) + Canvas.LINE;
        int bottom = top + HEIGHT;
        DoubleUnaryOperator x = value -> LEFT + (right - LEFT) * across.place(value);
        DoubleUnaryOperator y = value -> bottom - HEIGHT * up.place(value);
        for (double tick : up.ticks(TICK_GAP)) {
            canvas.line("faint", LEFT, y.applyAsDouble(tick), right, y.applyAsDouble(tick));
            canvas.text("quiet end", LEFT - GAP, y.applyAsDouble(tick), Ruler.label(tick));
        }
        for (double tick : across.ticks(TICK_GAP)) {
            canvas.line("faint", x.applyAsDouble(tick), top, x.applyAsDouble(tick), bottom);
            canvas.text("quiet middle", x.applyAsDouble(tick), bottom + Canvas.LINE, Ruler.label(tick));
        }
        canvas.text("quiet end", right, bottom + 2 * Canvas.LINE, horizontal);
        PointLabels labels = new PointLabels(LEFT, top - Canvas.LINE, screen.width - LEFT, HEIGHT + Canvas.LINE);
        for (Dot dot : dots) {
            double at = x.applyAsDouble(dot.x);
            canvas.ring(dot.color, at, y.applyAsDouble(dot.p99));
            canvas.dot(dot.color, at, y.applyAsDouble(dot.p50));
            labels.add(dot.name + " p50", dot.color, at, y.applyAsDouble(dot.p50));
            labels.add(dot.name + " p99", dot.color, at, y.applyAsDouble(dot.p99));
        }
        labels.draw(canvas);
        int height = legend(canvas, bottom + 3 * Canvas.LINE, right);
        return canvas.svg(vertical + " against " + horizontal, screen.width, height);
    }

    /** Draws the legend, and returns its lower edge. */
    private int legend(Canvas canvas, int top, int right) {
        int edge = top;
        for (Dot dot : dots) {
            canvas.dot(dot.color, Canvas.MARGIN + GAP, edge + Canvas.LINE / 2.0);
            int left = Canvas.MARGIN + Canvas.LINE;
            edge += canvas.paragraph("", left, edge, right - left, dot.name + ": " + dot.details) + Canvas.MARGIN;
        }
        return edge;
    }
}
