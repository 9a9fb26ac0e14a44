package gcounter.daemon.store;

import com.google.protobuf.ByteString;
import gcounter.node.safeguard.Safeguard;
import gcounter.services.etcd.Contents;
import gcounter.services.etcd.Etcd;
import gcounter.services.etcd.EtcdCall;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.shell.CommandText;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.TxnRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Holds back what a restored store can't answer correctly yet. For the client's thread, except where noted.
 *
 * <p>A store takes keys only while {@code CLUSTER/keys-complete} holds its name, as {@code ID@CLUSTER}. A store
 * that has neither this key nor a generation is new or upgraded, and opens at once. Until a store opens, the key holds
 * its name and the word "closed", so that a further restore shows too.
 */
final class Recovery {
    /**
     * A node without a store probes each second, and then needs a few round trips for its claims. The time also
     * outlasts the fresh reads that a starting node has accepted before it knew of the restore.
     */
    private static final long MOVING_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The node repeats a listing within this time. */
    private static final long RESEND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private enum State {
        /** The node has just started. */
        UNKNOWN,
        /** The store is a restored one, but other nodes may still wait for its generation with their totals. */
        LACKS_GENERATION,
        CLOSED,
        OPEN
    }

    private final Etcd client;
    private final Supplier<Contents> ours;
    private final ByteString key;
    private final Duration keyLife;
    private final LongSupplier clock;
    private final BiConsumer<String, String> log;
    /** The store that the other fields describe. */
    private Contents store = Contents.UNKNOWN;
    private long nextPoll;
    private volatile State state = State.UNKNOWN;
    private volatile long opensAt;
    private volatile long listsAt;

    /**
     * @param ours   the store that the client uses
     * @param prefix as {@link EtcdOptions#prefix}
     * @param clock  nanoseconds
     */
    Recovery(Etcd client, Supplier<Contents> ours, String prefix, Duration keyLife, LongSupplier clock,
            BiConsumer<String, String> log) {
        this.client = client;
        this.ours = ours;
        this.key = ByteString.copyFromUtf8(prefix + "keys-complete");
        this.keyLife = keyLife;
        this.clock = clock;
        this.log = log;
        this.listsAt = clock.getAsLong() - RESEND_NANOS;
    }

    boolean takesKeys() {
        return state == State.OPEN && store.equals(ours.get());
    }

    @Safeguard("listings wait for the other nodes")
    boolean allowsListings() {
        return state != State.UNKNOWN && hasCome(listsAt) && store.equals(ours.get());
    }

    /** Whether a listing may be unanswered because it was held back. Any thread. */
    boolean awaitsOtherNodes() {
        return !hasCome(listsAt + RESEND_NANOS);
    }

    /** Returns the seconds until the store opens, as far as they are known; 0 unless it is closed. Any thread. */
    long closedSeconds() {
        return switch (state) {
            case UNKNOWN, OPEN -> 0;
            case LACKS_GENERATION -> keyLife.toSeconds();
            case CLOSED -> Math.max(1, TimeUnit.NANOSECONDS.toSeconds(opensAt - clock.getAsLong()));
        };
    }

    /** Any thread. */
    boolean lacksGeneration() {
        return state == State.LACKS_GENERATION;
    }

    private boolean hasCome(long time) {
        return clock.getAsLong() - time >= 0;
    }

    /** Call this as soon as the client has a new store, and at least once a second. */
    void pollIfDue() {
        if (!store.equals(ours.get())) {
            watch(ours.get());
        }
        if (store.hasId() && state != State.OPEN && hasCome(nextPoll)) {
            nextPoll = clock.getAsLong() + POLL_NANOS;
            ask(TxnRequest.newBuilder().addSuccess(EtcdCall.range(key)), this::onPolled);
        }
    }

    private void watch(Contents next) {
        boolean hasMoved = store.hasId();
        store = next;
        nextPoll = clock.getAsLong();
        if (hasMoved) {
            close(State.CLOSED);
        }
    }

    private void onPolled(KeyValue entry) {
        String found = entry.getValue().toStringUtf8();
        StoreName named = StoreName.of(store);
        String idPart = named.id() + "@";
        String name = idPart + named.etcd();
        boolean isNew = found.isEmpty() && named.generation() == 0;
        @Safeguard("a restored store stays closed for the life of a key")
        boolean mayOpen = isNew || (state == State.CLOSED && hasCome(opensAt));
        if (found.equals(name)) {
            open();
        } else if (found.startsWith(idPart) && !found.equals(closed(name))) {
            awaitGeneration(name, found);
        } else if (mayOpen) {
            ask(put(name), _ -> open());
        } else {
            stayClosed(name, entry);
        }
    }

    private static String closed(String name) {
        return name + " closed";
    }

    private void awaitGeneration(String name, String found) {
        if (state != State.LACKS_GENERATION) {
            close(State.LACKS_GENERATION);
        }
        log.accept("etcd generation", "Etcd was restored, because " + key.toStringUtf8() + " holds " + found
                + " and not " + name + ". Adds with keys and fresh reads are refused until you take the last step of "
                + "the restore, and write the next generation into the key store-id beside it.");
    }

    private void stayClosed(String name, KeyValue entry) {
        if (state != State.CLOSED) {
            close(State.CLOSED);
        }
        if (!entry.getValue().toStringUtf8().equals(closed(name))) {
            Compare isUnchanged = entry.getModRevision() == 0
                    ? EtcdCall.absent(key)
                    : EtcdCall.holds(key, entry.getValue());
            ask(put(closed(name)).addCompare(isUnchanged), _ -> { });
        }
        log.accept("etcd keys", "A restore may have erased keys, so adds with keys are refused for up to "
                + closedSeconds() + " s. If no client repeats an add from before the restore, you can end that. With "
                + "your flags for etcd, run: etcdctl put " + key.toStringUtf8() + " " + CommandText.quoted(name));
    }

    private void close(State closed) {
        opensAt = clock.getAsLong() + keyLife.toNanos();
        listsAt = clock.getAsLong() + MOVING_NANOS;
        state = closed;
        log.accept("etcd restored", "This node waits 5 s for the totals of the other nodes before it answers.");
    }

    private void open() {
        if (state != State.UNKNOWN) {
            log.accept("etcd open", "This node takes adds with keys again.");
        }
        state = State.OPEN;
    }

    private TxnRequest.Builder put(String value) {
        return TxnRequest.newBuilder().addSuccess(EtcdCall.put(key, ByteString.copyFromUtf8(value), Etcd.NO_LEASE));
    }

    /** @param to gets what was read, if anything. It does not run after a failure, or if it is too late */
    private void ask(TxnRequest.Builder transaction, Consumer<KeyValue> to) {
        Contents asked = store;
        client.call(KVGrpc.getTxnMethod(), transaction.build(), result -> {
            if (result.answer() != null && asked.equals(ours.get()) && state != State.OPEN) {
                to.accept(EtcdCall.lastRead(result.answer()));
            }
        });
    }
}
