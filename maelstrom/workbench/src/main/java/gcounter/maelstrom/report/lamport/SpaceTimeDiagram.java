package gcounter.maelstrom.report.lamport;

import gcounter.lab.document.plot.Svg;
import gcounter.lab.document.text.Html;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Draws messages as a space-time diagram, with a vertical line for each participant and an arrow for each message. Time
 * runs downwards. It is not to scale, so the rows have their times at the left.
 */
public final class SpaceTimeDiagram {
    private static final int TIME_WIDTH = 92;
    private static final int WIDEST = 190;
    private static final int NARROWEST = 130;
    private static final int PAGE = 900;
    private static final int TOP = 74;
    private static final int ROW = 22;
    private static final int CHARACTER_WIDTH = 7;
    private static final String TIP = """
            <marker id="%1$s" class="%1$s" markerWidth="8" markerHeight="8" refX="8" refY="4" orient="auto">\
            <path class="tip" d="M0 1 8 4 0 7z"/></marker>
            """;
    private static final String CROSS = """
            <marker id="red" class="red" markerWidth="12" markerHeight="12" refX="6" refY="6">\
            <path d="M1 1 11 11M1 11 11 1"/></marker>
            """;

    private final Excerpt excerpt;
    private final int column;
    private final int notesWidth;
    private final List<Html> drawn = new ArrayList<>();

    /** One end of an arrow, or an event, which has no message. Ends at the same time are drawn in the enum's order. */
    private record End(long time, TimedMessage message, What what) {
        enum What { SENT, RECEIVED, DROPPED, EVENT }

        long id() {
            return what == What.EVENT ? Excerpt.Note.EVENT : message.id();
        }
    }

    private SpaceTimeDiagram(Excerpt excerpt) {
        this.excerpt = excerpt;
        int participants = Math.max(1, excerpt.participants().size());
        int longestNote = excerpt.notes().stream().mapToInt(note -> notesAt(note.time(), note.message()).length())
                .max().orElse(0);
        notesWidth = longestNote * CHARACTER_WIDTH;
        column = Math.max(NARROWEST, Math.min(WIDEST, (PAGE - TIME_WIDTH) / participants));
    }

    /** The diagram as SVG. */
    public static Html of(Excerpt excerpt) {
        return new SpaceTimeDiagram(excerpt).draw();
    }

    private Html draw() {
        int bottom = arrows() + ROW;
        List<Html> lifelines = excerpt.participants().stream().map(name -> Html.of("%s%s",
                text("head middle", x(name), TOP - 16, name), line("", x(name), TOP - 8, x(name), bottom))).toList();
        return Svg.of(excerpt.title(), Math.max(PAGE / 2, notesX() + notesWidth),
                bottom + ROW / 2, List.of(Html.of("<defs>%s%s%s%s</defs>\n", Html.of(TIP, "blue"), Html.of(TIP, "teal"),
                        Html.of(TIP, "purple"), new Html(CROSS)), text("quiet", 8, TOP - 16, "time (s)"), lifelines,
                        drawn));
    }

    private List<End> ends() {
        List<End> ends = new ArrayList<>();
        for (TimedMessage message : excerpt.messages()) {
            ends.add(new End(message.sent(), message, End.What.SENT));
            message.received().forEach(time -> ends.add(new End(time, message, End.What.RECEIVED)));
            message.dropped().forEach(time -> ends.add(new End(time, message, End.What.DROPPED)));
        }
        for (Excerpt.Note note : excerpt.notes()) {
            if (note.message() == Excerpt.Note.EVENT) {
                ends.add(new End(note.time(), null, End.What.EVENT));
            }
        }
        ends.sort(Comparator.comparingLong(End::time).thenComparing(End::id).thenComparing(End::what));
        return ends;
    }

    /** Draws the arrows, and returns the last row's y. Each end gets a new row, unless its message took no time. */
    private int arrows() {
        Map<Long, Integer> sent = new HashMap<>();
        int y = TOP - ROW / 2;
        End before = null;
        for (End end : ends()) {
            TimedMessage message = end.message();
            boolean sameTime = before != null && before.time() == end.time();
            if (!sameTime || before.id() != end.id()) {
                y += ROW;
                drawNotes(end, y);
            }
            if (!sameTime) {
                drawn.add(text("quiet", 8, y + 4, Excerpt.seconds(end.time())));
            }
            before = end;
            if (end.what() == End.What.EVENT) {
                drawn.add(line("", TIME_WIDTH, y, notesX() - 8, y));
            } else if (end.what() != End.What.SENT) {
                arrow(end.what() == End.What.DROPPED ? "red" : color(message), message, sent.get(message.id()),
                        x(message.dest()), y);
            } else if (message.lost()) {
                arrow("red", message, y, (x(message.src()) + x(message.dest())) / 2, y + ROW / 2);
            } else {
                sent.put(message.id(), y);
            }
        }
        return y;
    }

    private void drawNotes(End end, int y) {
        String notes = notesAt(end.time(), end.id());
        if (!notes.isEmpty()) {
            drawn.add(text("note", notesX(), y + 4, notes));
        }
    }

    private String notesAt(long time, long message) {
        return excerpt.notes().stream().filter(note -> note.time() == time && note.message() == message)
                .map(Excerpt.Note::text).collect(Collectors.joining(", "));
    }

    private int notesX() {
        return TIME_WIDTH + column * excerpt.participants().size();
    }

    private int x(String name) {
        return TIME_WIDTH + excerpt.participants().indexOf(name) * column + column / 2;
    }

    private static String color(TimedMessage message) {
        return message.involvesClient() ? "blue"
                : Names.isService(message.src()) || Names.isService(message.dest()) ? "teal" : "purple";
    }

    /** Draws an arrow from the sender. A red one ends in a cross, where the message was lost or dropped. */
    private void arrow(String color, TimedMessage message, int fromY, int toX, int toY) {
        int fromX = x(message.src());
        drawn.add(line(color, fromX, fromY, toX, toY));
        drawn.add(text("over middle", (fromX + toX) / 2, (fromY + toY) / 2 + 4, MessageLabels.of(message.body())));
    }

    private static Html line(String color, int fromX, int fromY, int toX, int toY) {
        return Html.of("<line class=\"%s\" x1=\"%s\" y1=\"%s\" x2=\"%s\" y2=\"%s\"%s/>\n", color, fromX, fromY, toX,
                toY, color.isEmpty() ? "" : Html.of(" marker-end=\"url(#%s)\"", color));
    }

    private static Html text(String classes, int x, int y, String text) {
        return Html.of("<text class=\"%s\" x=\"%s\" y=\"%s\">%s</text>\n", classes, x, y, text);
    }
}
