package gcounter.maelstrom.report.lamport;

import com.google.common.collect.Iterables;
import gcounter.maelstrom.store.TimedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The vertical layout of a {@link SpaceTimeDiagram}. Each end of an arrow gets a row, in the order of time. The ends of
 * a message that took no time share a row, and so do simultaneous events. Not changed after its construction.
 */
final class DiagramRows {
    private final List<Row> rows = new ArrayList<>();
    /** By the message's id. */
    private final Map<Long, Row> sendingRows = new HashMap<>();

    /** One end of an arrow, or an event, which has no message. Ends at the same time are drawn in the enum's order. */
    record End(long time, TimedMessage message, What what) {
        enum What { SENT, RECEIVED, DROPPED, EVENT }

        long id() {
            return what == What.EVENT ? Excerpt.Note.EVENT : message.id();
        }
    }

    /**
     * What happened to one message at one time, or the events of that time.
     *
     * @param index     0 for the top row
     * @param id        the message's id, or {@link Excerpt.Note#EVENT}
     * @param isNewTime false if the row above has the same time
     */
    record Row(int index, long time, long id, boolean isNewTime, List<End> ends) {
    }

    DiagramRows(Excerpt excerpt) {
        for (End end : sortedEnds(excerpt)) {
            Row row = findOrAddRow(end);
            row.ends().add(end);
            if (end.what() == End.What.SENT) {
                sendingRows.put(end.id(), row);
            }
        }
    }

    private static List<End> sortedEnds(Excerpt excerpt) {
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

    private Row findOrAddRow(End end) {
        Row last = Iterables.getLast(rows, null);
        boolean isNewTime = last == null || last.time() != end.time();
        if (!isNewTime && last.id() == end.id()) {
            return last;
        }
        Row row = new Row(rows.size(), end.time(), end.id(), isNewTime, new ArrayList<>());
        rows.add(row);
        return row;
    }

    /** The rows, from the top down. */
    List<Row> all() {
        return rows;
    }

    /** The row in which a message's arrows start. */
    Row sendingRowOf(TimedMessage message) {
        return sendingRows.get(message.id());
    }
}
