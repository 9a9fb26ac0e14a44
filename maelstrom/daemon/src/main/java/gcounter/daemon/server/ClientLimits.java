package gcounter.daemon.server;

import com.google.common.util.concurrent.RateLimiter;
import gcounter.daemon.store.MemoryStore;
import gcounter.node.flusher.FlusherSettings;
import gcounter.node.wire.Client;
import gcounter.node.wire.Outbox;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;

/**
 * The limits that all clients share. Any thread.
 *
 * <p>Everything that a client can make the daemon hold is on the heap, and has a share of it:
 *
 * <ul>
 * <li>A third is for the adds and reads that wait for the store. {@link #maxWaiting} limits their number.
 * <li>A fifth is for connections, with the state of TLS and HTTP. A connection takes an estimated 48 KiB at worst.
 *     {@code --max-clients} limits their number. If that flag allows more than the share, the daemon only warns.
 * <li>A fifth is for the keys of adds, if the store is in memory. {@link MemoryStore} counts their bytes.
 * <li>An eighth is for unread replies, incomplete and pipelined requests, headers, and the streams of HTTP/2.
 *     {@code MemoryBudget} counts their bytes for each connection. It gets at least three times {@code --max-line}.
 * <li>A twentieth is for the cached names of clients. With the default heap, 16 connections may cache 4,096 names
 *     each. The other connections keep 8 names between reads.
 * </ul>
 *
 * <p>Each connection also takes an open file: those of {@code --max-clients}, as many new ones but at least 1,024, and
 * those to {@code --health}. Beyond these, the daemon needs two files for each peer, six for each processor, and about
 * 50 for itself and etcd.
 */
public final class ClientLimits {
    // Each kind may take one in so many bytes of the heap.
    private static final int WAITING_SHARE = 3;
    private static final int CONNECTIONS_SHARE = 5;
    private static final int BUDGET_SHARE = 8;
    private static final int NAME_CACHES_SHARE = 20;

    /** A waiting add and a waiting read, with the longest key and names of the longest ASCII. */
    private static final int WAITING_PAIR_BYTES = 1280;
    /** The state of TLS and of the decoders, which no account sees. An idle connection takes far less. */
    private static final int CONNECTION_BYTES = 48 << 10;
    /** How many names the {@code ClientTable} of a connection holds. */
    static final int CACHED_NAMES = 1 << 12;
    /** A full {@code ClientTable}. */
    private static final int NAME_CACHE_BYTES = 1536 << 10;
    /** A buffer that grows exists twice for a moment, and may be larger than its line. */
    private static final int COPIES_OF_A_LINE = 3;
    private static final int NEW_CONNECTIONS = 1024;
    private static final int WIDE_NAMES_PER_SECOND = 2000;

    private final DaemonOptions options;
    private final long heap;
    private final int loops;
    private final MemoryBudget budget;
    private final Semaphore clients;
    private final Semaphore nameCaches;
    private final RateLimiter wideNames = RateLimiter.create(WIDE_NAMES_PER_SECOND);

    /** @param heap the largest size of the heap, in bytes */
    public ClientLimits(DaemonOptions options, long heap, int loops) {
        this.options = options;
        this.heap = heap;
        this.loops = loops;
        budget = new MemoryBudget(Math.max(heap / BUDGET_SHARE, lineBytes()), System::nanoTime);
        clients = new Semaphore(options.maxClients());
        nameCaches = new Semaphore((int) (heap / NAME_CACHES_SHARE / NAME_CACHE_BYTES));
    }

    MemoryBudget budget() {
        return budget;
    }

    /** One permit for each connection of a client. */
    Semaphore clients() {
        return clients;
    }

    int connectedClients() {
        return options.maxClients() - clients.availablePermits();
    }

    /** One permit for each connection that may cache thousands of client names. */
    Semaphore nameCaches() {
        return nameCaches;
    }

    /**
     * Whether a request of this client may wait for the store. A name with many escapes or wide characters takes up to
     * three times the planned memory. Limiting their rate limits their number, because no request waits beyond 4 s.
     */
    boolean admitsName(String name) {
        return Outbox.quote(name).getBytes(StandardCharsets.UTF_8).length <= Client.MAX_NAME + 2
                || wideNames.tryAcquire();
    }

    /** How many adds, and how many reads, may wait for the store. */
    public int maxWaiting() {
        return (int) Math.min(FlusherSettings.MAX_WAITING, heap / WAITING_SHARE / WAITING_PAIR_BYTES);
    }

    /** How many connections of one event loop may be without a first request. */
    int maxNewPerLoop() {
        return Math.max(1, maxNew() / loops);
    }

    private int maxNew() {
        return Math.max(NEW_CONNECTIONS, options.maxClients());
    }

    private long lineBytes() {
        return (long) COPIES_OF_A_LINE * options.maxLine();
    }

    /** Logs a warning if {@code --max-clients} or {@code --max-line} allow more than their shares of the heap. */
    public void warnOfSmallHeap(Log log) {
        long connections = (long) CONNECTION_BYTES * (options.maxClients() + maxNew());
        long needed = Math.max(connections * CONNECTIONS_SHARE, lineBytes() * BUDGET_SHARE);
        if (needed > heap) {
            log.line("At their worst, clients can exhaust the heap. Lower --max-clients or --max-line, or raise -Xmx "
                    + "in COUNTERD_JAVA_OPTS.", "heap_mib", heap >> 20, "needed_mib", needed >> 20);
        }
    }
}
