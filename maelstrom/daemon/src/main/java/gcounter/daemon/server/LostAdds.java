package gcounter.daemon.server;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.node.crdt.GCounter;
import gcounter.node.keyed.KeyedAdds;
import gcounter.node.store.SlotListing;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Logs what a restore has cost a node whose process is fenced. That process may not write its totals again, so an
 * operator has to add what is missing. The read that fenced it showed only one slot, so this class lists them all.
 * Runs on the flusher's thread, after the last turn.
 */
public final class LostAdds {
    /** Enough to find another member of etcd. */
    private static final int ATTEMPTS = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final String plainEntry;
    private final String keyedEntry;
    private final Map<String, Long> totals;

    /** @param totals what this process has inherited or committed, without what peers know of earlier ones */
    public LostAdds(String node, Map<String, Long> totals) {
        this.plainEntry = node;
        this.keyedEntry = node + KeyedAdds.SUFFIX;
        this.totals = totals;
    }

    /** Logs nothing if the store has every add, as when a second process has taken over. Blocks. */
    public void report(StoreLink store, Log log) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<JsonNode> slots = store.list(TIMEOUT);
            if (slots.isPresent()) {
                report(slots.get(), log);
                return;
            }
        }
        log.line("The store does not say whether it has lost adds of this node. Compare these totals with the node's "
                + "slots in etcd.", "without_keys", total(plainEntry), "with_keys", total(keyedEntry));
    }

    private void report(JsonNode slots, Log log) {
        long plain = lost(slots, plainEntry);
        long keyed = lost(slots, keyedEntry);
        long sum = GCounter.saturatedSum(plain, keyed);
        if (sum > 0) {
            log.line("The store has lost adds of this node. Stop all daemons, start them, and then add the sum once: "
                    + "at this node, and without a key.", "without_keys", plain, "with_keys", keyed, "sum", sum);
        }
    }

    private long lost(JsonNode slots, String entry) {
        long stored = SlotListing.inheritedTotal(slots, entry);
        boolean isSlot = stored >= 0;
        return isSlot ? Math.max(0, total(entry) - stored) : 0;
    }

    private long total(String entry) {
        return totals.getOrDefault(entry, 0L);
    }
}
