package gcounter.node.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.node.NodeRig;
import gcounter.node.flusher.Extension;
import gcounter.node.keyed.KeyedAdds;
import gcounter.node.simulation.SimulatedCluster.Violation;
import gcounter.node.store.SlotListing;
import gcounter.node.wire.Client;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * A node with the daemon's settings, whose store is restored from a snapshot while the adds go on. The store is slow,
 * so extra slots are in use. An operator follows the daemon's manual: a fenced process is restarted, and the sum that
 * it has lost is added again. One seed decides everything.
 *
 * <p>The checks by name:
 * <ul>
 * <li>{@code lost}, {@code doubled}: the final value is below the acknowledged adds, or above all requested adds.
 * <li>{@code hidden}: readers count a total that the next process would not inherit, so its adds would not show.
 * <li>{@code fenced}: a process stops although the snapshot is empty or its own.
 * </ul>
 */
final class RestoredNode {
    private static final String NODE = "n0";
    private static final Client CLIENT = new Client("c1");
    /** Each process gets one such add of each kind, so that a loss that counts twice exceeds the adds in doubt. */
    private static final long LARGE = 1_000_000;
    /** Enough for a start, or for the commits in flight. */
    private static final int SETTLE_MILLIS = 1_000;
    /** Enough for any process to repeat its calls after an outage. */
    private static final int RECOVERY_MILLIS = 6_000;

    private final long seed;
    private final Random random;
    private final Agenda agenda = new Agenda();
    private final StaleStore store;
    private final int slots;
    /** The deltas of the adds without an {@code add_ok}, by message id. */
    private final Map<Long, Long> inDoubt = new HashMap<>();
    /** Null while no process runs. */
    private NodeRig process;
    private boolean takesKeys;
    private boolean isStoreDown;
    private boolean mayBeFenced;
    /** Whether the outage has caught a process before it was ready. That process can't know the loss. */
    private boolean mayLose;
    private long messageId;
    private long acknowledged;
    private long loggedLoss;

    private RestoredNode(long seed) {
        this.seed = seed;
        this.random = new Random(new SplittableRandom(seed).nextLong()); // neighbouring seeds begin with similar draws
        this.store = new StaleStore(true, random, agenda, Keys.FOR_LONG, (client, key, delta) -> { });
        this.slots = random.nextInt(2, 9);
    }

    /** The first violation with one of these seeds, or null. */
    static Violation firstViolation(long firstSeed, int count) {
        return Violation.first(firstSeed, count, seed -> new RestoredNode(seed).run());
    }

    private void run() {
        start(random.nextBoolean()); // the snapshot may be of a release without keys
        pass(SETTLE_MILLIS);
        load(random.nextBoolean() ? 0 : 500); // it may have extra slots
        pass(random.nextBoolean() ? 0 : SETTLE_MILLIS); // and its main slot may announce them
        Map<String, JsonNode> snapshot = random.nextInt(5) == 0 ? Map.of() : store.snapshot();
        load(500);

        for (int restarts = random.nextInt(3); restarts > 0; restarts--) {
            pass(random.nextBoolean() ? 0 : SETTLE_MILLIS);
            restart();
            load(random.nextInt(random.nextBoolean() ? 300 : 1_500));
            mayBeFenced = !snapshot.isEmpty();
        }
        for (int restores = random.nextInt(1, 3); restores > 0; restores--) {
            restore(snapshot);
        }
        addTheLossAgain();
    }

    /** Steps 1 to 4 of the manual. The longer outages outlast the adds, so a commit with keys is cancelled. */
    private void restore(Map<String, JsonNode> snapshot) {
        isStoreDown = true;
        load(random.nextInt(1_000, 6_000));
        mayLose |= !process.flusher().isReady();
        store.restore(snapshot);
        isStoreDown = false;
        load(RECOVERY_MILLIS);
    }

    /** Steps 5 and 6. */
    private void addTheLossAgain() {
        mayBeFenced = false;
        restart();
        pass(SETTLE_MILLIS);
        long least = acknowledged;
        long most = least + inDoubt.values().stream().mapToLong(Long::longValue).sum();

        add(loggedLoss, false);
        pass(SETTLE_MILLIS);

        long value = process.flusher().value();
        require(value >= least || mayLose, "lost", "the value is " + value + " of " + least + " acknowledged");
        require(value <= most, "doubled", "the value is " + value + " of " + most + " requested");
    }

    private void restart() {
        process = null;
        pass(SETTLE_MILLIS);
        start(true);
    }

    private void start(boolean withKeys) {
        long inherited = inherited(NODE);
        long counted = store.total(NODE);
        require(inherited == counted, "hidden", "a process inherits " + inherited + ", and readers count " + counted);

        takesKeys = withKeys;
        process = new NodeRig(agenda, agenda, random.nextLong(), NodeRig.LISTING.withSlots(slots),
                withKeys ? new KeyedAdds() : Extension.NONE);
        process.read(NodeRig.line("c0", "{\"type\":\"init\",\"msg_id\":0,\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}"));
        add(LARGE, false);
        add(LARGE, withKeys);
    }

    private void load(int millis) {
        for (int i = 0; i < millis; i++) {
            if (random.nextBoolean()) {
                add(1, takesKeys && random.nextInt(20) == 0);
            }
            pass(1);
        }
    }

    private void add(long delta, boolean withKey) {
        long id = ++messageId;
        inDoubt.put(id, delta);
        if (withKey) {
            process.submit(submitter -> submitter.addOnce(CLIENT, id, delta, "key-" + id));
        } else {
            process.submit(submitter -> submitter.add(CLIENT, id, delta));
        }
    }

    private void pass(int millis) {
        for (int i = 0; i < millis; i++) {
            agenda.pass(Agenda.MILLI);
            if (process != null) {
                turn();
            }
        }
    }

    private void turn() {
        for (JsonNode message : process.turn()) {
            JsonNode body = message.get("body");
            if (message.get("dest").textValue().equals("seq-kv")) {
                call(process, body);
            } else if (body.get("type").textValue().equals("add_ok")) {
                acknowledged += inDoubt.remove(body.get("in_reply_to").longValue());
            }
        }
        if (process.flusher().failure() != null) {
            onFenced();
        }
    }

    private void call(NodeRig caller, JsonNode body) {
        agenda.in(latency(), () -> {
            if (!isStoreDown) {
                String answer = NodeRig.line("seq-kv", store.handle(NODE, body).toString());
                agenda.in(latency(), () -> caller.read(answer));
            }
        });
    }

    /** Lists the store, as the daemon does for its last line. The listing may overtake the process's last calls. */
    private void onFenced() {
        require(mayBeFenced, "fenced", process.flusher().failure());
        Map<String, Long> totals = process.flusher().ownTotals();
        agenda.in(latency(), () -> totals.forEach(this::logLoss));
        restart();
        load(SETTLE_MILLIS);
    }

    private void logLoss(String entry, long total) {
        loggedLoss += Math.max(0, total - inherited(entry));
    }

    private long inherited(String entry) {
        ObjectNode listing = JsonNodeFactory.instance.objectNode().setAll(store.snapshot());
        return SlotListing.inheritedTotal(listing, entry);
    }

    private double latency() {
        return random.nextDouble(1, 30);
    }

    private void require(boolean kept, String check, String details) {
        if (!kept) {
            throw new Violation(seed, "seed " + seed + ": " + check + ": " + details);
        }
    }
}
