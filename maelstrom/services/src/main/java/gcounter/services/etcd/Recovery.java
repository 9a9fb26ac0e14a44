package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import gcounter.node.safeguard.Safeguard;
import gcounter.services.shell.CommandText;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Holds back what a restored store can't answer correctly yet. For the client's thread, except where noted.
 *
 * <p><b>The keys of adds</b> since the snapshot are lost, so their repeats would count again. A store therefore takes
 * keys only while {@code CLUSTER/keys-complete} names its store id and etcd's cluster id. A restore changes both, so it
 * <em>closes</em> the store by itself. Any node that has used the store for the life of a key <em>opens</em> it. A
 * store that has neither this key nor a generation is new or upgraded, and opens at once.
 *
 * <p><b>The totals</b> since the snapshot return as the nodes move to the new generation. So listings wait for that.
 */
final class Recovery {
    /**
     * A running node probes each second, and then needs a few round trips for its claims. The time also outlasts the
     * fresh reads that a starting node has accepted before it knew of the restore.
     */
    private static final Duration MOVING_TIME = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final Etcd client;
    private final Supplier<Contents> ours;
    private final String key;
    private final Duration keyLife;
    private final LongSupplier clock;
    private final BiConsumer<String, String> log;
    /** The store that the other fields describe. */
    private Contents store = Contents.UNKNOWN;
    private long nextPoll;
    private boolean isOpen;
    /** Whether this node has moved to the store or has found it closed, and since when. */
    private boolean isRestored;
    private volatile long restoredAt;
    private volatile boolean isClosed;
    private volatile boolean lacksGeneration;

    /**
     * @param ours   the store that the client uses
     * @param prefix as {@link EtcdOptions#prefix}
     * @param clock  nanoseconds
     */
    Recovery(Etcd client, Supplier<Contents> ours, String prefix, Duration keyLife, LongSupplier clock,
            BiConsumer<String, String> log) {
        this.client = client;
        this.ours = ours;
        this.key = prefix + "keys-complete";
        this.keyLife = keyLife;
        this.clock = clock;
        this.log = log;
    }

    boolean takesKeys() {
        return isOpen && store.equals(ours.get());
    }

    @Safeguard("listings wait for the other nodes")
    boolean allowsListings() {
        boolean isSettled = isRestored ? age().compareTo(MOVING_TIME) >= 0 : isOpen;
        return isSettled && store.equals(ours.get());
    }

    /** Returns the seconds for which the store stays closed at most; 0 unless it is known to be closed. Any thread. */
    long closedSeconds() {
        return isClosed ? Math.max(1, keyLife.toSeconds() - age().toSeconds()) : 0;
    }

    /** Whether the store is closed, and other nodes may still wait for its generation with their totals. Any thread. */
    boolean lacksGeneration() {
        return lacksGeneration;
    }

    private Duration age() {
        return Duration.ofNanos(clock.getAsLong() - restoredAt);
    }

    /** Call this as soon as the client has a new store, and at least once a second. */
    void pollIfDue() {
        if (!store.equals(ours.get())) {
            watch(ours.get());
        }
        if (store.hasId() && !isOpen && clock.getAsLong() - nextPoll >= 0) {
            nextPoll = clock.getAsLong() + POLL_INTERVAL.toNanos();
            ask(EtcdCall.range(ByteString.copyFromUtf8(key)), this::onPolled);
        }
    }

    private void watch(Contents next) {
        boolean hasMoved = store.hasId();
        store = next;
        nextPoll = clock.getAsLong();
        isOpen = false;
        lacksGeneration = false;
        if (hasMoved) {
            close();
        }
    }

    private void onPolled(String found) {
        String idPart = store.name().id() + "@";
        String name = idPart + store.name().etcd();
        boolean isNew = found.isEmpty() && store.generation() == 0;
        @Safeguard("a restored store stays closed for the life of a key")
        boolean mayOpen = isNew || (isClosed && age().compareTo(keyLife) >= 0);
        if (found.equals(name)) {
            open();
        } else if (mayOpen) {
            RequestOp put = EtcdCall.put(ByteString.copyFromUtf8(key), ByteString.copyFromUtf8(name), KeyLeases.NONE);
            ask(put, nothing -> open());
        } else {
            lacksGeneration = found.startsWith(idPart);
            stayClosed(name);
        }
    }

    private void stayClosed(String name) {
        if (!isClosed) {
            close();
        }
        log.accept("etcd keys", "A restore may have erased keys, so adds with keys are refused for up to "
                + closedSeconds() + " s. If no client repeats an add from before the restore, you can end that with: "
                + "etcdctl put " + key + " " + CommandText.quoted(name));
    }

    private void close() {
        restoredAt = clock.getAsLong();
        isRestored = true;
        isClosed = true;
    }

    private void open() {
        if (isClosed) {
            log.accept("etcd open", "This node takes adds with keys again.");
        }
        isOpen = true;
        isClosed = false;
        lacksGeneration = false;
    }

    /** @param to gets the value that was read, if any. It does not run after a failure, or if it is too late */
    private void ask(RequestOp operation, Consumer<String> to) {
        Contents asked = store;
        client.call(KVGrpc.getTxnMethod(), TxnRequest.newBuilder().addSuccess(operation).build(), result -> {
            if (result.answer() != null && asked.equals(ours.get()) && !isOpen) {
                to.accept(StoreKey.lastRead(result.answer()).getValue().toStringUtf8());
            }
        });
    }
}
