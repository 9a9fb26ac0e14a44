package gcounter.node;

import gcounter.node.flusher.Extension;
import gcounter.node.flusher.Flusher;
import gcounter.node.flusher.FlusherSettings;
import gcounter.node.handler.RequestHandler;
import gcounter.node.handler.Warnings;
import gcounter.node.intake.Intake;
import gcounter.node.intake.Submitter;
import gcounter.node.wire.StreamOutbox;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A whole node without its threads: lines in, one turn of the flusher, messages out, usually on a fake clock. */
public final class NodeRig {
    /** How many reads may wait. */
    public static final int MAX_WAITING = 100;

    public static final FlusherSettings DURABLE =
            FlusherSettings.DEFAULTS.withLimits(FlusherSettings.DRAIN_LIMIT, MAX_WAITING);
    public static final FlusherSettings LOCAL = DURABLE.withAckLocal(true);
    public static final FlusherSettings FRESH = DURABLE.withReadFresh(true);
    /** For a store that lists its keys. */
    public static final FlusherSettings LISTING = DURABLE.listingSlots();

    /** The other extreme: two events per drain, and very short timers. */
    public static final FlusherSettings HASTY = FRESH.withLimits(2, MAX_WAITING)
            .withSpreadingNanos(TimeUnit.MILLISECONDS.toNanos(2), TimeUnit.MILLISECONDS.toNanos(5));

    private static final ObjectMapper JSON = new ObjectMapper();

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final LongSupplier clock;
    private final Intake intake;
    private final Flusher flusher;
    private final List<RequestHandler> handlers = new ArrayList<>();
    private final List<Submitter> submitters = new ArrayList<>();

    public NodeRig(LongSupplier clock, long seed, FlusherSettings settings) {
        this(clock, seed, settings, 1 << 20);
    }

    public NodeRig(LongSupplier clock, long seed, FlusherSettings settings, int maxHeldAdds) {
        this(clock, clock, seed, settings, maxHeldAdds, 1);
    }

    /** @param flusherClock the flusher's clock, through which a test can act during a turn */
    public NodeRig(LongSupplier clock, LongSupplier flusherClock, long seed, FlusherSettings settings,
            int maxHeldAdds, int handlerCount) {
        this(clock, flusherClock, new Random(seed), settings, maxHeldAdds, handlerCount);
    }

    /** Makes a node with these random numbers. */
    public NodeRig(LongSupplier clock, LongSupplier flusherClock, Random random, FlusherSettings settings,
            int maxHeldAdds, int handlerCount) {
        this(clock, flusherClock, random, settings, maxHeldAdds, handlerCount, null, Extension.NONE);
    }

    /** Makes a node that writes to {@code stdout}. */
    public NodeRig(LongSupplier clock, FlusherSettings settings, OutputStream stdout) {
        this(clock, clock, new Random(1), settings, 1 << 20, 1, stdout, Extension.NONE);
    }

    /** Makes a node with this extension. */
    public NodeRig(LongSupplier clock, LongSupplier flusherClock, long seed, FlusherSettings settings,
            Extension extension) {
        this(clock, flusherClock, new Random(seed), settings, 1 << 20, 1, null, extension);
    }

    private NodeRig(LongSupplier clock, LongSupplier flusherClock, Random random, FlusherSettings settings,
            int maxHeldAdds, int handlerCount, OutputStream stdout, Extension extension) {
        this.clock = clock;
        intake = new Intake(handlerCount, 1 << 8);
        flusher = new Flusher(intake, new StreamOutbox(stdout == null ? out : stdout), flusherClock, random, settings,
                extension);
        Warnings warnings = new Warnings(new PrintStream(err, true, StandardCharsets.UTF_8), clock);
        for (int i = 0; i < handlerCount; i++) {
            Submitter submitter = new Submitter(intake, intake.lane(i), clock, maxHeldAdds);
            submitters.add(submitter);
            handlers.add(new RequestHandler(submitter, warnings));
        }
    }

    /** A message to n0, as a line. */
    public static String line(String source, String body) {
        return "{\"src\":\"" + source + "\",\"dest\":\"n0\",\"body\":" + body + "}";
    }

    /** Runs the handler for a batch of lines. */
    public void read(String... lines) {
        RequestHandler handler = handlers.get(0);
        handler.startBatch();
        for (String line : lines) {
            byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
            handler.line(bytes, 0, bytes.length);
        }
        handler.endBatch();
    }

    /** Does the same for a line that may not be text. */
    public void read(byte[] bytes) {
        read(0, bytes);
    }

    /** Does the same with one of several handlers. */
    public void read(int handler, byte[] bytes) {
        handlers.get(handler).startBatch();
        handlers.get(handler).line(bytes, 0, bytes.length);
        handlers.get(handler).endBatch();
    }

    /** Submits a request that no line can express. */
    public void submit(Consumer<Submitter> request) {
        Submitter submitter = submitters.get(0);
        submitter.startBatch();
        request.accept(submitter);
        submitter.endBatch();
    }

    /** Runs one turn of the flusher and returns the messages that it writes. */
    public List<JsonNode> turn() {
        try {
            flusher.turn();
            return takeOutput();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Nanoseconds until the flusher's thread takes a turn if nothing arrives. */
    public long untilNextTurn() {
        return flusher.nextTurn() - clock.getAsLong();
    }

    /** Reads a line, runs a turn, and returns the messages that the node writes. */
    public List<JsonNode> exchange(String line) {
        read(line);
        return turn();
    }

    public Submitter submitter(int handler) {
        return submitters.get(handler);
    }

    public Intake intake() {
        return intake;
    }

    public Flusher flusher() {
        return flusher;
    }

    public String warnings() {
        return err.toString(StandardCharsets.UTF_8);
    }

    public List<JsonNode> takeOutput() throws IOException {
        List<JsonNode> messages = new ArrayList<>();
        for (String line : takeLines()) {
            messages.add(JSON.readTree(line));
        }
        return messages;
    }

    /** Does the same without parsing the lines. */
    public List<String> takeLines() {
        List<String> lines = out.toString(StandardCharsets.UTF_8).lines().toList();
        out.reset();
        return lines;
    }
}
