package gcounter.lab.document.plot;

import gcounter.lab.document.text.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects the shapes and texts of a {@link Drawing}. Styles are the CSS classes of {@link Svg}. One thread. */
final class Canvas {
    /** The width of a letter in a wide font. The browser chooses the font, so text can't be measured here. */
    static final double LETTER = 7.1;
    /** The height of a line of text. */
    static final int LINE = 15;
    static final int MARGIN = 4;

    private static final double BOLD_LETTER = 8.2;
    /** A line ends at a space, or after a dot in a name. A number stays whole, and beside its unit of time. */
    private static final String LINE_END = "(?: (?![µm]s\\b)|$|(?<=\\.)(?!\\d))";

    private final List<Html> elements = new ArrayList<>();

    /** @param middle the vertical centre of the text */
    void text(String style, double x, double middle, String text) {
        elements.add(Html.of("<text class=\"%s\" x=\"%s\" y=\"%s\">%s</text>\n", style, round(x), round(middle + 4),
                text));
    }

    /** Writes text at the left margin, wrapped to a width, and returns its height. */
    int paragraph(String style, int top, double width, String text) {
        return paragraph(style, MARGIN, top, width, text);
    }

    int paragraph(String style, int left, int top, double width, String text) {
        int letters = Math.max(1, (int) (width / (style.equals("head") ? BOLD_LETTER : LETTER)));
        String fitting = ".{1," + letters + "}";
        Matcher line = Pattern.compile(fitting + LINE_END + "|" + fitting).matcher(text);
        int height = 0;
        for (; line.find(); height += LINE) {
            text(style, left, top + height + LINE / 2.0, line.group().strip());
        }
        return Math.max(LINE, height);
    }

    void line(String style, double x1, double y1, double x2, double y2) {
        elements.add(Html.of("<path class=\"%s\" d=\"M%s %sL%s %s\"/>", style, round(x1), round(y1), round(x2),
                round(y2)));
    }

    void dot(String color, double x, double y) {
        circle(color, x, y, 4);
    }

    /** A hollow dot. */
    void ring(String color, double x, double y) {
        circle(color + " hollow thick", x, y, 3.5);
    }

    /** A small, pale dot for a single measurement. */
    void point(String color, double x, double y) {
        circle(color + " pale", x, y, 2.5);
    }

    private void circle(String style, double x, double y, double radius) {
        elements.add(Html.of("<circle class=\"%s\" cx=\"%s\" cy=\"%s\" r=\"%s\"/>", style, round(x), round(y), radius));
    }

    /** An arrowhead whose tip is at x. */
    void arrow(String color, double x, double y, boolean pointsRight) {
        elements.add(Html.of("<path class=\"%s tip\" d=\"M%s %sl%s -4v8z\"/>", color, round(x), round(y),
                pointsRight ? -8 : 8));
    }

    Html svg(String title, int width, int height) {
        return Svg.withoutHeading(title, width, height, elements);
    }

    private static double round(double pixels) {
        return Math.round(pixels * 10) / 10.0;
    }
}
