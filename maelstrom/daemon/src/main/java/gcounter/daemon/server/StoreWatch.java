package gcounter.daemon.server;

import gcounter.daemon.store.Store;
import gcounter.node.store.SeqKv;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Logs that the node makes no progress with the store, which no failed call shows. The flusher runs it once a second.
 *
 * <p>The node retries without end, so the log and {@code /readyz} have to show a loop that makes no progress. These
 * loops retry:
 *
 * <ul>
 * <li><b>A call has no answer</b>, or an error that leaves its outcome unknown. {@link SeqKv} sends it again after a
 *     little more than a round trip. After 2 s, the node reports "the store has not answered". The etcd client logs
 *     the reason. An unreachable member, a silent connection and a missing lease all show in this way.
 * <li><b>A CAS fails</b>, so the node reads the slot and tries again. It does so to claim the slot, to commit, to
 *     cancel a commit with keys, and to write a lost slot. {@link gcounter.node.store.Backoff} sets the pauses. After
 *     2 s, the node reports "the store has rejected every write".
 * <li><b>A commit with keys contains repeats.</b> The next commit follows at once. This loop needs no report, because
 *     each commit has fewer adds than the one before.
 * </ul>
 *
 * <p>The node is also not ready while its adds time out. {@code RecentAdds} has that rule.
 */
public final class StoreWatch implements Runnable {
    /** How long a call may stay unanswered, or a loop may retry, before the node is not ready. */
    private static final long PATIENCE = TimeUnit.SECONDS.toNanos(2);

    private final SeqKv store;
    private final Store state;
    private final RecentAdds recentAdds;
    private final Log log;

    public StoreWatch(SeqKv store, Store state, RecentAdds recentAdds, Log log) {
        this.store = store;
        this.state = state;
        this.recentAdds = recentAdds;
        this.log = log;
    }

    /** Why the node makes no progress with the store; null while it does. */
    static String problem(SeqKv store, RecentAdds recentAdds) {
        if (store.waited() >= PATIENCE) {
            return String.format(Locale.ROOT, "the store has not answered for %.1f s", store.waited() / 1e9);
        }
        if (store.stuck() >= PATIENCE) {
            return String.format(Locale.ROOT, "the store has rejected every write to a slot of this node for %.1f s; "
                    + "check whether another program has written the slot", store.stuck() / 1e9);
        }
        return recentAdds.problem();
    }

    @Override
    public void run() {
        recentAdds.tick();
        String problem = problem(store, recentAdds);
        if (problem != null && !state.awaitsOtherNodes() && !state.lacksCounter()) {
            log.limited("progress", "The node retries without progress, and is not ready.", "reason", problem);
        }
    }
}
