package gcounter.daemon.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import gcounter.daemon.keyed.KeyedAdds;
import gcounter.node.flusher.Flusher;
import gcounter.node.flusher.FlusherSettings;
import gcounter.node.intake.Event;
import gcounter.node.intake.Intake;
import gcounter.node.intake.Submitter;
import gcounter.node.store.SeqKv;
import gcounter.node.wire.ByteBuilder;
import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.Outbox;
import gcounter.services.etcd.Contents;
import gcounter.services.etcd.Etcd;
import gcounter.services.etcd.EtcdResult;
import gcounter.services.etcd.EtcdService;
import gcounter.services.json.Json;
import gcounter.services.message.Message;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** One process of a daemon on a fake clock: the real core and the real adapter to etcd, without threads or sockets. */
final class SimulatedDaemon implements Outbox {
    static final String PREFIX = "c/";

    /** A running process accepts the connections that wait within so many milliseconds. */
    private static final int ACCEPT_TIME = 3_000;
    private static final Contents ONLY_STORE = new Contents(1, ByteString.copyFromUtf8("a"));

    private final String name;
    private final Timeline time;
    private final Intake intake = new Intake(1, 1 << 8);
    private final Submitter submitter;
    private final Flusher flusher;
    private final EtcdService store;
    private final Term term;
    private final Recovery recovery;
    private final Supplier<Contents> ours;
    private final Random random;
    /** Gets the receiver and the content of its gossip. Without it, nodes see each other's totals in the store. */
    private BiConsumer<String, Event.PeerTotals> peers = (dest, gossip) -> { };
    private String storeId = "";
    /** What is due while the process is paused; null while it runs. */
    private List<Runnable> held;
    private long pausedAt;
    /** For how long its clock has stood still. */
    private long sleptNanos;
    private long turns;
    private boolean killed;

    /** Receives the reply to an add, unless the process is killed. */
    interface Caller {
        void onReply(boolean succeeded);

        static Caller onSuccess(Runnable task) {
            return succeeded -> {
                if (succeeded) {
                    task.run();
                }
            };
        }
    }

    /** Starts a process whose store never changes. */
    SimulatedDaemon(String name, List<String> nodes, Duration retention, Etcd etcd, Timeline time, Random random) {
        this(name, nodes, retention, etcd, () -> ONLY_STORE, time, random);
    }

    /** @param ours the store that {@code etcd} leads to. Call {@link #followStore} when it may have changed */
    SimulatedDaemon(String name, List<String> nodes, Duration retention, Etcd etcd, Supplier<Contents> ours,
            Timeline time, Random random) {
        this.ours = ours;
        this.name = name;
        this.time = time;
        this.random = random;
        FlusherSettings settings = FlusherSettings.DEFAULTS.listingSlots();
        flusher = new Flusher(intake, this, this::nanos, random, settings, new KeyedAdds());
        Etcd link = new Etcd() {
            @Override
            public <Q, A> void call(MethodDescriptor<Q, A> method, Q request, Consumer<EtcdResult<A>> to) {
                etcd.call(method, request, result -> whenRunning(() -> to.accept(result)));
            }
        };
        KeyLeases leases = new KeyLeases(link, retention, this::nanos, random);
        term = new Term(link, leases::forgetUpTo, this::nanos, () -> Instant.ofEpochMilli(time.now()),
                (kind, sentence) -> { });
        recovery = new Recovery(link, ours, PREFIX, leases.life(), this::nanos, (kind, sentence) -> { });
        store = new EtcdService(link, PREFIX, new KeyGate(term, recovery, leases), this::onAnswer, (kind, sentence) -> {
            throw new AssertionError(sentence);
        });
        submitter = new Submitter(intake, intake.lane(0), this::nanos, FlusherSettings.MAX_WAITING);
        submitter.identify(name);
        submit(() -> submitter.deliver(new Event.Init(name, nodes, new Client(name), 0)));
        tick();
    }

    /** The key in etcd of an entry's main slot. */
    static String slot(String entry) {
        return PREFIX + "seq-kv/\"g-counter/" + entry + '"';
    }

    void add(long delta, Caller caller) {
        whenRunning(() -> submit(() -> submitter.add(new Client("c", caller), 0, delta)));
    }

    /** Sends an add on a connection of its own. After a pause, the process takes its time to accept or to read that. */
    void addOnce(String key, long delta, Caller caller) {
        if (held == null) {
            accept(key, delta, caller).run();
            return;
        }
        held.add(switch (random.nextInt(3)) {
            case 0 -> accept(key, delta, caller);
            case 1 -> within(10_000, accept(key, delta, caller));
            default -> within(ACCEPT_TIME, () -> accept(key, delta, caller).run());
        });
    }

    private Runnable within(int millis, Runnable task) {
        return () -> time.after(random.nextInt(millis), () -> whenRunning(task));
    }

    /** Accepts a connection, and returns the task that reads its add. */
    private Runnable accept(String key, long delta, Caller caller) {
        int termOfConnection = term.number();
        return () -> {
            boolean isInTerm = termOfConnection != Term.LAPSED && termOfConnection == term.number();
            if (isInTerm && recovery.closedSeconds() == 0) {
                submit(() -> submitter.addOnce(new Client("c", caller), 0, delta, key));
            } else {
                caller.onReply(false);
            }
        };
    }

    /** @param onValue does not run if the read fails */
    void freshRead(LongConsumer onValue) {
        whenRunning(() -> {
            if (!recovery.lacksGeneration()) {
                submit(() -> submitter.freshRead(new Client("c", onValue), 0));
            }
        });
    }

    void gossipTo(BiConsumer<String, Event.PeerTotals> network) {
        peers = network;
    }

    void receive(Event.PeerTotals gossip) {
        whenRunning(() -> submit(() -> submitter.deliver(gossip)));
    }

    /** Tells the flusher and the recovery of a new store. */
    void followStore() {
        String id = ours.get().id().toStringUtf8();
        recovery.pollIfDue();
        if (!id.equals(storeId)) {
            storeId = id;
            submit(() -> submitter.deliver(new Event.Task(() -> flusher.useStore(id, claimed -> { }))));
        }
    }

    boolean isPaused() {
        return held != null;
    }

    void pause() {
        held = new ArrayList<>();
        pausedAt = time.nanos();
    }

    /** @param wasSuspended whether its clock has stood still */
    void resume(boolean wasSuspended) {
        sleptNanos += wasSuspended ? time.nanos() - pausedAt : 0;
        List<Runnable> due = held;
        held = null;
        Collections.shuffle(due, random); // they are for different threads
        due.forEach(Runnable::run);
    }

    void whenRunning(Runnable task) {
        if (held == null) {
            task.run();
        } else {
            held.add(task);
        }
    }

    private long nanos() {
        return time.nanos() - sleptNanos;
    }

    private void tick() {
        if (isRunning()) {
            term.tick();
            followStore();
            time.after(1000, () -> whenRunning(this::tick));
        }
    }

    void kill() {
        killed = true;
    }

    Flusher flusher() {
        return flusher;
    }

    private void onAnswer(Message message) {
        followStore();
        JsonNode body = Json.MAPPER.readTree(message.body());
        submit(() -> submitter.deliver(Event.Answer.of(SeqKv.SERVICE, body)));
    }

    private void submit(Runnable request) {
        if (isRunning()) {
            submitter.startBatch();
            request.run();
            submitter.endBatch();
            turn();
        }
    }

    /** Whether it has not ended. It may be paused. */
    boolean isRunning() {
        return !killed && flusher.failure() == null;
    }

    private void turn() {
        try {
            while (flusher.turn() > 0 && isRunning()) {
                // There may be more.
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long turn = ++turns;
        long wait = TimeUnit.NANOSECONDS.toMillis(flusher.nextTurn() - nanos());
        time.after(Math.max(0, wait) + 1, () -> whenRunning(() -> {
            if (turn == turns && isRunning()) {
                turn();
            }
        }));
    }

    @Override
    public void call(byte[] bodyStart, long messageId) {
        byte[] body = Bytes.concat(bodyStart, ByteBuilder.utf8(",\"msg_id\":" + messageId + '}'));
        store.submit(new Message(name, SeqKv.SERVICE, "", body));
    }

    @Override
    public void addOk(Client client, long inReplyTo) {
        ((Caller) client.origin()).onReply(true);
    }

    @Override
    public void error(Client client, long inReplyTo, int code, String text) {
        assertThat(code).as(text).isIn(ErrorCode.TIMED_OUT, ErrorCode.TEMPORARILY_UNAVAILABLE);
        if (client.origin() instanceof Caller caller) {
            caller.onReply(false);
        }
    }

    @Override
    public void send(String dest, String body) {
        JsonNode totals = Json.MAPPER.readTree(body.getBytes(StandardCharsets.UTF_8)).get("totals");
        peers.accept(dest, new Event.PeerTotals(name, totals, storeId));
    }

    @Override
    public void identify(String nodeId) {}

    @Override
    public void initOk(Client client, long inReplyTo) {}

    @Override
    public void readOk(Client client, long inReplyTo, long value) {
        ((LongConsumer) client.origin()).accept(value);
    }

    @Override
    public void flush() {}
}
