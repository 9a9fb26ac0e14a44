package gcounter.node.simulation;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A node's stdout, with a reader that is slow and stalls. A write to the full pipe blocks, and the agenda goes on. */
final class SlowPipe extends OutputStream {
    private static final int CAPACITY = 1 << 16;
    private static final int[] BYTES_PER_MILLI = {100, 250, 2_000, CAPACITY};
    private static final int LONGEST_STALL_MILLIS = 8_000;

    private final Agenda agenda;
    private final Random random;
    private final int bytesPerMilli;
    private final Consumer<String> onWritten;
    private final Consumer<String> onRead;
    private final Deque<String> lines = new ArrayDeque<>();
    /** The end of each blocked write, by its start. */
    private final TreeMap<Long, Long> blocked = new TreeMap<>();
    private int unread;
    /** How many bytes the reader has taken of the first line. */
    private int taken;
    private long stalledUntil;

    /**
     * @param onWritten gets each line when its write starts
     * @param onRead    gets each line when the reader has it
     */
    SlowPipe(Agenda agenda, Random random, Consumer<String> onWritten, Consumer<String> onRead) {
        this.agenda = agenda;
        this.random = random;
        this.bytesPerMilli = BYTES_PER_MILLI[random.nextInt(BYTES_PER_MILLI.length)];
        this.onWritten = onWritten;
        this.onRead = onRead;
        agenda.in(1, this::read);
    }

    void stall() {
        stalledUntil = agenda.getAsLong() + random.nextInt(LONGEST_STALL_MILLIS) * Agenda.MILLI;
    }

    /** Whether a write was blocked at some moment between these times. */
    boolean wasBlocked(long from, long to) {
        Map.Entry<Long, Long> write = blocked.floorEntry(to);
        return write != null && write.getValue() >= from;
    }

    @Override
    public void write(int b) {
        throw new AssertionError("the node writes whole lines");
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        new String(bytes, offset, length, StandardCharsets.US_ASCII).lines().forEach(line -> {
            onWritten.accept(line);
            lines.add(line);
        });
        unread += length;
        long start = agenda.getAsLong();
        while (unread > CAPACITY) {
            agenda.pass(Agenda.MILLI);
        }
        if (agenda.getAsLong() > start) {
            blocked.put(start, agenda.getAsLong());
        }
    }

    private void read() {
        if (agenda.getAsLong() >= stalledUntil) {
            int count = Math.min(unread, bytesPerMilli);
            unread -= count;
            taken += count;
            while (!lines.isEmpty() && taken > lines.peek().length()) {
                String line = lines.remove();
                taken -= line.length() + 1;
                onRead.accept(line);
            }
        }
        agenda.in(1, this::read);
    }
}
