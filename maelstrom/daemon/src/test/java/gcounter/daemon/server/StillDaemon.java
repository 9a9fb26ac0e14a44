package gcounter.daemon.server;

import gcounter.daemon.keyed.KeyedAdds;
import gcounter.daemon.store.MemoryStore;
import gcounter.daemon.store.Store;
import gcounter.node.flusher.Flusher;
import gcounter.node.flusher.FlusherSettings;
import gcounter.node.intake.Event;
import gcounter.node.intake.Intake;
import gcounter.node.intake.Submitter;
import gcounter.node.wire.Client;
import gcounter.services.message.Message;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** A daemon's core on one thread. The test runs its turns and advances its clock. */
public final class StillDaemon {
    /** So many adds, and as many reads, may wait for the store. */
    public static final int MOST_WAITING = 64;
    public static final int IDLE_SECONDS = 2;

    private final Intake intake = new Intake(1, 1 << 10);
    private final KeyedAdds keyedAdds = new KeyedAdds();
    private final Flusher flusher;
    private final LoopHandler handler;
    private final DaemonOptions options;
    private final Store store = new FaultyStore();
    private final NetworkOutbox outbox;
    private final ClientLimits limits;
    private final Watchdog watchdog;
    private final List<String> failures = new ArrayList<>();
    private final List<String> logged = new ArrayList<>();
    private final StoreWatch storeWatch;
    private MemoryStore memory = new MemoryStore(Duration.ofMinutes(10));
    private int term = 1;
    private long closedSeconds;
    private boolean lacksGeneration;
    private boolean silent;
    private boolean rejectsWrites;
    private long now = TimeUnit.HOURS.toNanos(1);

    /** @param most how many clients there may be */
    public StillDaemon(EventLoop loop, int most, HttpRules rules) {
        options = new DaemonOptions("n0", "gcounter", Map.of(), null, null, rules, null, null, "memory", most, 256,
                IDLE_SECONDS, 0, 8);
        StoreLink link =
                new StoreLink(ImmediateEventExecutor.INSTANCE, _ -> store, intake::offer, () -> { }, id -> { });
        outbox = new NetworkOutbox(link, Map.of());
        FlusherSettings settings = FlusherSettings.DEFAULTS.withLimits(MOST_WAITING, MOST_WAITING)
                .withSpreadingNanos(TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(1)).listingSlots();
        flusher = new Flusher(intake, outbox, () -> now, new Random(1), settings, keyedAdds);
        Submitter submitter = new Submitter(intake, intake.lane(0), () -> now, MOST_WAITING);
        submitter.identify("n0");
        limits = new ClientLimits(options, 512 << 20, 1);
        handler = new LoopHandler(loop, submitter, () -> { }, options, limits, store);
        watchdog = new Watchdog(List.of(handler), failures::add);
        storeWatch = new StoreWatch(flusher.store(), store, outbox.recentAdds(), new Log(logged::add, "n0"));
    }

    /** Lets the watchdog probe, and wait for so many seconds, in which the flusher takes no turn. */
    public void stall(int seconds) {
        for (int i = 0; i <= seconds; i++) {
            watchdog.tick();
        }
    }

    public boolean isStalled() {
        return watchdog.isStalled();
    }

    /** The reasons for which the process would have ended. */
    public List<String> failures() {
        return failures;
    }

    public LoopHandler handler() {
        return handler;
    }

    public Figures figures() {
        return Figures.of(options, flusher, keyedAdds, outbox, store, handler.isDraining(), limits, Map.of());
    }

    /** Others take all the places that there are for clients. */
    public void fill() {
        limits.clients().drainPermits();
    }

    /** Makes the store drop its requests, or answer them again. */
    public void silence(boolean silent) {
        this.silent = silent;
    }

    /** Makes every CAS fail its comparison, or work again. */
    public void rejectWrites(boolean rejects) {
        rejectsWrites = rejects;
    }

    /** Two other nodes report totals whose sum no long can hold. */
    public void overflow() throws IOException {
        JsonNode totals = JsonNodeFactory.instance.objectNode().put("n1", Long.MAX_VALUE).put("n2", 1);
        intake.offer(new Event.PeerTotals("n1", totals, ""));
        turn();
    }

    public void enterTerm(int number) {
        term = number;
    }

    /** The store has been restored, and refuses keys for so long. */
    public void restore(long seconds, boolean hasGeneration) {
        closedSeconds = seconds;
        lacksGeneration = !hasGeneration;
    }

    public void eraseStore() {
        memory = new MemoryStore(Duration.ofMinutes(10));
    }

    /** The store's answer to a listing. */
    public String slots() {
        byte[] listing = "{\"type\":\"read_all\",\"msg_id\":0}".getBytes(StandardCharsets.UTF_8);
        StringBuilder answer = new StringBuilder();
        memory.submit(new Message("test", "seq-kv", "", listing));
        memory.drain(reply -> answer.append(reply.text()));
        return answer.toString();
    }

    /** All lines about the store, up to now. */
    public List<String> storeLog() {
        storeWatch.run();
        return logged;
    }

    /** It claims its slot. */
    public void begin() throws IOException {
        intake.offer(new Event.Init("n0", List.of("n0"), new Client("n0"), 0));
        turn();
    }

    /** Runs the flusher until it is idle. */
    public void turn() throws IOException {
        while (flusher.turn() > 0) {
            // There may be more.
        }
    }

    /** Advances the clock, and runs the flusher until it is idle. */
    public void pass(long millis) throws IOException {
        now += TimeUnit.MILLISECONDS.toNanos(millis);
        turn();
    }

    /** Takes no adds any more. */
    public void close() {
        handler.drain();
        intake.gate().close();
    }

    /** Gives up all that waits. */
    public void abandon() throws IOException {
        turn();
        flusher.abandon("it has come to an end");
    }

    /** A store in memory, with the faults and the state that the test sets. */
    private final class FaultyStore implements Store {
        @Override
        public int term() {
            return term;
        }

        @Override
        public long closedSeconds() {
            return closedSeconds;
        }

        @Override
        public boolean lacksGeneration() {
            return lacksGeneration;
        }

        @Override
        public boolean hasRoomForKeys() {
            return memory.hasRoomForKeys();
        }

        @Override
        public void submit(Message request) {
            String body = new String(request.body(), StandardCharsets.UTF_8);
            if (rejectsWrites) {
                body = body.replace("\"from\":{", "\"from\":{\"differs\":true,");
            }
            if (!silent) {
                memory.submit(new Message(request.src(), request.dest(), "", body.getBytes(StandardCharsets.UTF_8)));
            }
        }

        @Override
        public int drain(Consumer<Message> to) {
            return memory.drain(to);
        }

        @Override
        public void close() {
            memory.close();
        }
    }
}
