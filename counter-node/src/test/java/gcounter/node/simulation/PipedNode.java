package gcounter.node.simulation;

import gcounter.node.flusher.DutyCycle;
import gcounter.node.flusher.DutyCycle.Turns;
import gcounter.node.flusher.Extension;
import gcounter.node.flusher.Flusher;
import gcounter.node.flusher.FlusherSettings;
import gcounter.node.intake.Event;
import gcounter.node.intake.IdleStrategy;
import gcounter.node.intake.Intake;
import gcounter.node.intake.Lane;
import gcounter.node.intake.Submitter;
import gcounter.node.store.SeqKv;
import gcounter.node.wire.Client;
import gcounter.node.wire.StreamOutbox;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * One node with the sizes that ship, between two pipes. Requests come in bursts, stdout is a {@link SlowPipe}, and the
 * node ends at any moment, by the end of its input or by SIGTERM. The test's thread runs the real {@link DutyCycle}.
 * Handler, store and clients act whenever it reads its clock or blocks in a write. One seed decides everything.
 *
 * <p>The checks by name:
 * <ul>
 * <li>{@code late}, {@code second}: the node writes a reply 5 s after it has read the request, or twice.
 * <li>{@code vanished}: a request from before the end has no reply, and no blocked write has made it too late.
 * <li>{@code miscounted}: the node's count of requests without a reply is wrong.
 * <li>{@code refused}: an add is rejected because too many wait, although far fewer did.
 * </ul>
 */
final class PipedNode {
    /** A build runs so many times fewer schedules of this kind than of a cluster. */
    static final int RARITY = 5;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Client CLIENT = new Client("c1");
    private static final String IN_REPLY_TO = "\"in_reply_to\":";
    private static final int LIFE_MILLIS = 10_000;
    /** As many requests as one read of a pipe returns. */
    private static final int BATCH = 900;
    /** Here nobody drains while the handler runs, so it has to stop before it would wait. */
    private static final int MOST_IN_LANE = Lane.CAPACITY * 3 / 4;
    private static final int MOST_EVENTS = 1_000;
    /** The time that may pass between a blocked write and the next turn. */
    private static final long BETWEEN_TURNS = 10 * Agenda.MILLI;

    private final long seed;
    private final Random random;
    private final Agenda agenda = new Agenda();
    private final StaleStore store;
    private final int storeMillis;
    private final int maxWaiting;
    private final double addShare;
    private final SlowPipe stdout;
    private final StreamOutbox outbox;
    private final Intake intake = new Intake(1, Lane.CAPACITY);
    private final Submitter submitter;
    private final DutyCycle dutyCycle;
    /** The messages that the handler has not read yet. */
    private final Deque<Runnable> stdin = new ArrayDeque<>();
    /** By message id. */
    private final List<Request> requests = new ArrayList<>();
    /** How many events the handler has queued since the intake was last empty. */
    private int events;
    private int openAdds;
    private int mostOpenAdds;
    private boolean stdinIsClosed;
    private long endedAt = Long.MAX_VALUE;

    private static final class Request {
        final long readAt;
        final boolean isAdd;
        boolean isAnswered;

        Request(long readAt, boolean isAdd) {
            this.readAt = readAt;
            this.isAdd = isAdd;
        }
    }

    /** The first violation with one of these seeds, or null. */
    static SimulatedCluster.Violation firstViolation(long firstSeed, int count) {
        return SimulatedCluster.Violation.first(firstSeed, count, seed -> new PipedNode(seed).run());
    }

    private PipedNode(long seed) {
        this.seed = seed;
        random = new Random(new Random(seed).nextLong()); // the first numbers of small seeds are alike
        store = new StaleStore(random);
        storeMillis = oneOf(1, 1, 50, 3_000);
        maxWaiting = oneOf(1_000, FlusherSettings.MAX_WAITING);
        addShare = oneOf(0.001, 0.3, 1.0);
        stdout = new SlowPipe(agenda, random, this::onWritten, this::onRead);
        outbox = new StreamOutbox(stdout);
        submitter = new Submitter(intake, intake.lane(0), agenda, maxWaiting);
        FlusherSettings settings = FlusherSettings.DEFAULTS
                .withAckLocal(oneOf(false, false, true))
                .withReadFresh(oneOf(false, false, true))
                .withLimits(FlusherSettings.DRAIN_LIMIT, maxWaiting)
                .withCommitNanos(Scenario.commitNanos(random));
        Flusher flusher = new Flusher(intake, outbox, this::passTime, random, settings, Extension.NONE);
        dutyCycle = new DutyCycle(flusher, intake, Turns.thread, IdleStrategy.spin, null, reason -> {
            throw violation("failed", reason);
        });
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void run() {
        stdin.add(() -> {
            submitter.identify("n0");
            submitter.deliver(new Event.Init("n0", List.of("n0"), CLIENT, newRequest(false)));
        });
        agenda.in(0, this::handle);
        for (int i = random.nextInt(4); i >= 0; i--) {
            agenda.in(random.nextInt(LIFE_MILLIS), this::burst);
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            agenda.in(random.nextInt(LIFE_MILLIS), stdout::stall);
        }
        Runnable end = random.nextBoolean() ? this::closeStdin : () -> end(DutyCycle.End.FINISH);
        agenda.in(random.nextInt(LIFE_MILLIS), end);
        dutyCycle.run();
        checkUnanswered();
    }

    /** The flusher's clock. */
    private long passTime() {
        agenda.pass(random.nextLong(2 * Agenda.MILLI));
        return agenda.getAsLong();
    }

    private void burst() {
        for (int i = random.nextInt(2 * Lane.CAPACITY); i >= 0; i--) {
            send(random.nextDouble() < addShare ? this::add : this::read);
        }
    }

    private void send(Runnable message) {
        if (!stdinIsClosed) {
            stdin.add(message);
        }
    }

    private void closeStdin() {
        send(() -> agenda.in(0, () -> end(DutyCycle.End.NO_INPUT))); // after the last batch is published
        stdinIsClosed = true;
    }

    private void end(DutyCycle.End how) {
        endedAt = agenda.getAsLong();
        dutyCycle.end(how);
    }

    /** The handler reads a batch, if the intake has room. */
    private void handle() {
        Lane lane = intake.lane(0);
        if (intake.isEmpty()) {
            events = 0;
        }
        if (!stdin.isEmpty() && lane.onTheWay() <= MOST_IN_LANE) {
            submitter.startBatch();
            for (int i = 0; i < BATCH && events < MOST_EVENTS && !stdin.isEmpty(); i++) {
                long inLane = lane.onTheWay();
                stdin.remove().run();
                if (lane.onTheWay() == inLane) {
                    events++;
                }
            }
            submitter.endBatch();
        }
        agenda.in(stdin.isEmpty() ? 1 : 0.1, this::handle);
    }

    private void add() {
        openAdds++;
        mostOpenAdds = Math.max(mostOpenAdds, openAdds);
        submitter.add(CLIENT, newRequest(true), 1);
    }

    private void read() {
        submitter.read(CLIENT, newRequest(false));
    }

    private long newRequest(boolean isAdd) {
        requests.add(new Request(agenda.getAsLong(), isAdd));
        return requests.size() - 1;
    }

    private void onRead(String line) {
        if (line.contains("\"dest\":\"seq-kv\"")) {
            JsonNode reply = store.handle("n0", bodyOf(line));
            agenda.in(random.nextDouble() * storeMillis,
                    () -> send(() -> submitter.deliver(Event.Answer.of(SeqKv.SERVICE, reply))));
        }
    }

    private static JsonNode bodyOf(String line) {
        try {
            return JSON.readTree(line).get("body");
        } catch (JacksonException e) {
            throw new AssertionError(line, e);
        }
    }

    /** Finds the id without a JSON parser, which would take most of the test's time. */
    private void onWritten(String line) {
        int field = line.indexOf(IN_REPLY_TO);
        if (field < 0) {
            return;
        }
        int start = field + IN_REPLY_TO.length();
        Request request = requests.get(Integer.parseInt(line, start, line.indexOf(',', start), 10));
        long age = agenda.getAsLong() - request.readAt;
        if (request.isAnswered) {
            throw violation("second", line);
        }
        if (age >= SimulatedCluster.CLIENT_TIMEOUT) {
            throw violation("late", "after " + age / Agenda.MILLI + " ms: " + line);
        }
        // The adds that a turn answers count until its end, together with those that arrive meanwhile.
        if (line.contains("adds wait") && 2 * mostOpenAdds < maxWaiting) {
            throw violation("refused", "at most " + mostOpenAdds + " adds were open: " + line);
        }
        request.isAnswered = true;
        if (request.isAdd) {
            openAdds--;
        }
    }

    private void checkUnanswered() {
        List<Request> unanswered = requests.stream().filter(request -> !request.isAnswered).toList();
        long vanished = unanswered.stream().filter(this::hasVanished).count();
        if (vanished > 0) {
            throw violation("vanished", vanished + " of " + requests.size() + " requests");
        }
        long counted = submitter.requests() - outbox.repliesWritten();
        if (counted != unanswered.size()) {
            throw violation("miscounted", unanswered.size() + " requests have no reply, the node counts " + counted);
        }
    }

    private boolean hasVanished(Request unanswered) {
        long tooLateAt = unanswered.readAt + SimulatedCluster.CLIENT_TIMEOUT;
        boolean wasHeldUp = tooLateAt <= agenda.getAsLong() && stdout.wasBlocked(tooLateAt - BETWEEN_TURNS, tooLateAt);
        return unanswered.readAt <= endedAt && !wasHeldUp;
    }

    private SimulatedCluster.Violation violation(String check, String details) {
        return new SimulatedCluster.Violation(seed, "seed " + seed + ": " + check + ": " + details);
    }
}
