package gcounter.lab.document.plot;

import gcounter.lab.document.text.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/** Draws series as lines over a few named steps, with each measurement as a point beside its mean. One thread. */
public final class LinePlot implements Drawing {
    private static final int HEIGHT = 190;
    private static final int LEFT = 44;
    /** Series are shifted sideways by so many pixels, so that their points don't cover each other. */
    private static final int SHIFT = 6;
    /** The width of a digit in the label of a step. */
    private static final double DIGIT = 6.2;

    private final String title;
    private final List<String> steps;
    private final List<Line> lines = new ArrayList<>();

    private record Line(String name, String color, List<List<Double>> points) {}

    /** @param steps the labels of the horizontal axis */
    public LinePlot(String title, List<String> steps) {
        this.title = title;
        this.steps = steps;
    }

    /** @param points the measurements at each step; the line has a gap where there are none */
    public void add(String name, String color, List<List<Double>> points) {
        lines.add(new Line(name, color, points));
    }

    @Override
    public Html svg(Screen screen) {
        Canvas canvas = new Canvas();
        Ruler ruler = Ruler.of(lines.stream().flatMap(line -> line.points.stream()).flatMap(List::stream)
                .mapToDouble(point -> point));
        int right = screen.width - Canvas.MARGIN;
        int heading = canvas.paragraph("head", Canvas.MARGIN, right,
                ruler.logarithmic() ? title + " (log scale)" : title);
        int bottom = legend(canvas, heading + Canvas.LINE, right) + HEIGHT;
        DoubleUnaryOperator y = value -> bottom - HEIGHT * ruler.place(value);
        for (double tick : ruler.ticks(0.14)) {
            canvas.line("faint", LEFT, y.applyAsDouble(tick), right, y.applyAsDouble(tick));
            canvas.text("quiet end", LEFT - SHIFT, y.applyAsDouble(tick), Ruler.label(tick));
        }
        double stepWidth = (double) (right - LEFT) / steps.size();
        double labelWidth = SHIFT + DIGIT * steps.stream().mapToInt(String::length).max().orElse(0);
        int stride = (int) Math.ceil(labelWidth / stepWidth); // skips labels that would overlap
        for (int i = 0; i < steps.size(); i += stride) {
            canvas.text("quiet middle", LEFT + (i + 0.5) * stepWidth, bottom + Canvas.LINE, steps.get(i));
        }
        for (int i = lines.size() - 1; i >= 0; i--) { // the first line ends up on top
            draw(canvas, lines.get(i), LEFT + stepWidth / 2 + SHIFT * (i - (lines.size() - 1) / 2.0), stepWidth, y);
        }
        return canvas.svg(title, screen.width, bottom + 2 * Canvas.LINE);
    }

    /** Draws the legend, and returns its lower edge. */
    private int legend(Canvas canvas, int middle, int right) {
        double x = Canvas.MARGIN;
        int y = middle;
        for (Line line : lines) {
            double width = 28 + Canvas.LETTER * line.name.length();
            if (x + width > right) {
                x = Canvas.MARGIN;
                y += Canvas.LINE;
            }
            canvas.dot(line.color, x + 4, y);
            canvas.text("", x + 13, y, line.name);
            x += width;
        }
        return y + Canvas.LINE;
    }

    private static void draw(Canvas canvas, Line line, double start, double stepWidth, DoubleUnaryOperator y) {
        double previous = Double.NaN;
        for (int i = 0; i < line.points.size(); i++) {
            double x = start + i * stepWidth;
            List<Double> points = line.points.get(i);
            double mean = y.applyAsDouble(points.stream().mapToDouble(point -> point).average().orElse(Double.NaN));
            if (!points.isEmpty()) {
                points.forEach(point -> canvas.point(line.color, x, y.applyAsDouble(point)));
                canvas.dot(line.color, x, mean);
                if (!Double.isNaN(previous)) {
                    canvas.line(line.color + " thick", x - stepWidth, previous, x, mean);
                }
            }
            previous = mean;
        }
    }
}
