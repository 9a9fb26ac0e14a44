package gcounter.lab.document.plot;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes labels beside the points of a plot, where they cover neither a point nor each other. A label that finds no
 * such place is left out, so the plot still needs a legend. One thread.
 */
final class PointLabels {
    /** The distance that a label keeps from the centre of a point. */
    private static final int GAP = 7;
    private static final int HEIGHT = 12;

    private final Box frame;
    private final List<Label> labels = new ArrayList<>();
    private final List<Box> taken = new ArrayList<>();

    private record Label(String text, String color, double x, double y) {}

    private record Box(double left, double top, double width, double height) {
        double right() {
            return left + width;
        }

        double bottom() {
            return top + height;
        }

        boolean contains(Box other) {
            return left <= other.left && other.right() <= right() && top <= other.top && other.bottom() <= bottom();
        }

        boolean intersects(Box other) {
            return left < other.right() && other.left < right() && top < other.bottom() && other.top < bottom();
        }
    }

    /** Takes the area in which the labels have to stay. */
    PointLabels(int left, int top, int width, int height) {
        frame = new Box(left, top, width, height);
    }

    void add(String text, String color, double x, double y) {
        labels.add(new Label(text, color, x, y));
        taken.add(new Box(x - GAP / 2.0, y - GAP / 2.0, GAP, GAP));
    }

    void draw(Canvas canvas) {
        for (Label label : labels) {
            freePlace(label).ifPresent(place -> {
                taken.add(place);
                if (place.left > label.x) {
                    canvas.text(label.color + " tip", place.left, place.top + HEIGHT / 2.0, label.text);
                } else {
                    canvas.text(label.color + " tip end", place.right(), place.top + HEIGHT / 2.0, label.text);
                }
            });
        }
    }

    /** Tries the right and the left of the point: level with it, a line higher, and a line lower. */
    private Optional<Box> freePlace(Label label) {
        double width = Canvas.LETTER * label.text.length();
        List<Box> places = new ArrayList<>();
        for (int lines : List.of(0, -1, 1)) {
            double top = label.y + (lines - 0.5) * HEIGHT;
            Stream.of(label.x + GAP, label.x - GAP - width)
                    .forEach(left -> places.add(new Box(left, top, width, HEIGHT)));
        }
        return places.stream().filter(frame::contains).filter(place -> taken.stream().noneMatch(place::intersects))
                .findFirst();
    }
}
