package gcounter.maelstrom.report.lamport;

import gcounter.lab.document.plot.Svg;
import gcounter.lab.document.text.Html;
import gcounter.maelstrom.report.lamport.DiagramRows.End;
import gcounter.maelstrom.report.lamport.DiagramRows.Row;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Draws messages as a space-time diagram, with a vertical line for each participant and an arrow for each message. Time
 * runs downwards. It is not to scale, so the rows have their times at the left. {@link DiagramRows} lays them out.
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
    private final DiagramRows rows;
    private final int column;
    private final int notesWidth;
    private final List<Html> drawn = new ArrayList<>();

    private SpaceTimeDiagram(Excerpt excerpt) {
        this.excerpt = excerpt;
        rows = new DiagramRows(excerpt);
        int participants = Math.max(1, excerpt.participants().size());
        int longestNote = excerpt.notes().stream().mapToInt(note -> notesAt(note.time(), note.message()).length())
                .max().orElse(0);
        notesWidth = longestNote * CHARACTER_WIDTH;
        column = Math.clamp((PAGE - TIME_WIDTH) / participants, NARROWEST, WIDEST);
    }

    /** The diagram as SVG. */
    public static Html of(Excerpt excerpt) {
        return new SpaceTimeDiagram(excerpt).draw();
    }

    private Html draw() {
        rows.all().forEach(this::drawRow);
        int bottom = y(rows.all().size());
        List<Html> lifelines = excerpt.participants().stream().map(name -> Html.of("%s%s",
                text("head middle", x(name), TOP - 16, name), line("", x(name), TOP - 8, x(name), bottom))).toList();
        return Svg.of(excerpt.title(), Math.max(PAGE / 2, notesX() + notesWidth),
                bottom + ROW / 2, List.of(Html.of("<defs>%s%s%s%s</defs>\n", Html.of(TIP, "blue"), Html.of(TIP, "teal"),
                        Html.of(TIP, "purple"), new Html(CROSS)), text("quiet", 8, TOP - 16, "time (s)"), lifelines,
                        drawn));
    }

    private void drawRow(Row row) {
        int y = y(row.index());
        String notes = notesAt(row.time(), row.id());
        if (!notes.isEmpty()) {
            drawn.add(text("note", notesX(), y + 4, notes));
        }
        if (row.isNewTime()) {
            drawn.add(text("quiet", 8, y + 4, Excerpt.seconds(row.time())));
        }
        row.ends().forEach(end -> drawEnd(end, y));
    }

    /** An arrow is drawn with its arrival. A lost message has none, so its arrow is drawn when it is sent. */
    private void drawEnd(End end, int y) {
        TimedMessage message = end.message();
        switch (end.what()) {
            case SENT -> {
                if (message.lost()) {
                    int halfway = (x(message.src()) + x(message.dest())) / 2;
                    drawArrow("red", message, halfway, y + ROW / 2);
                }
            }
            case RECEIVED -> drawArrow(color(message), message, x(message.dest()), y);
            case DROPPED -> drawArrow("red", message, x(message.dest()), y);
            case EVENT -> drawn.add(line("", TIME_WIDTH, y, notesX() - 8, y));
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

    private static int y(int rowIndex) {
        return TOP + ROW / 2 + rowIndex * ROW;
    }

    private static String color(TimedMessage message) {
        return message.involvesClient() ? "blue"
                : Names.isService(message.src()) || Names.isService(message.dest()) ? "teal" : "purple";
    }

    /** Draws an arrow from the sender. A red one ends in a cross, where the message was lost or dropped. */
    private void drawArrow(String color, TimedMessage message, int toX, int toY) {
        int fromX = x(message.src());
        int fromY = y(rows.sendingRowOf(message).index());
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
