package gcounter.node;

import gcounter.node.flusher.DutyCycle.Turns;
import gcounter.node.flusher.FlusherSettings;
import gcounter.node.intake.IdleStrategy;
import gcounter.node.rehearsal.Rehearsal;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The node's command line: every setting with its default. Constants of enums are spelled as on the command line.
 *
 * <p>A new option needs a field here, a line in {@link PlainArguments}, and a check in {@link #error} if it has invalid
 * values. Most options reach the node through {@link FlusherSettings} or {@link NodeInstance}.
 */
@Command(name = "counter", mixinStandardHelpOptions = true, versionProvider = ProgramVersion.class, sortOptions = false,
        showDefaultValues = true,
        description = {
            "A node of a grow-only counter for Maelstrom's g-counter workload. It reads messages from stdin,"
                + " writes messages to stdout, and stores its total in seq-kv.", ""})
final class NodeOptions {
    /** An add waits for up to one interval, and has to leave most of its 4 s to the store. */
    private static final int MAX_COMMIT_MILLIS = 1_000;
    private static final double NANOS_PER_MILLI = 1e6;

    enum Ack { durable, local }

    enum Reads { view, fresh }

    @Option(names = "--ack", paramLabel = "durable|local", description = {
        "When add_ok is sent. durable: when seq-kv has confirmed the commit, so that kill -9 at any moment loses no"
            + " acknowledged add and counts none twice. local: at once, from memory. Then a kill loses the adds"
            + " since the last commit: one round trip to seq-kv, or longer while seq-kv is unavailable."})
    Ack ack = Ack.durable;

    @Option(names = "--read", paramLabel = "view|fresh", description = {
        "What a read returns. view: the value that this node knows, at once. It includes every add that the node"
            + " acknowledged, never decreases, and never exceeds what was requested. fresh: the value after a round"
            + " trip to seq-kv, which includes every add acknowledged by any node before the read began. With"
            + " --ack local, it lacks the adds that other nodes have acknowledged but not yet committed."})
    Reads reads = Reads.view;

    @Option(names = "--flusher", paramLabel = "combining|thread", description = {
        "Which thread runs the flusher. combining: the handler that has published a batch, if the flusher is idle"
            + " and the batch is below 16 KiB, and otherwise the flusher's own thread."
            + " thread: only its own thread, at the cost of a hand-over for each batch."})
    Turns flusher = Turns.combining;

    @Option(names = "--idle", paramLabel = "park|yield|spin", description = {
        "How the handler and the flusher wait for work. park: asleep. yield, spin: the flusher polls all the time"
            + " and occupies a core, and the handler polls for 10 milliseconds before it parks. yield lets other"
            + " threads run in between."})
    IdleStrategy idle = IdleStrategy.park;

    @Option(names = "--commit-interval", paramLabel = "MILLIS", description = {
        "The shortest time between the starts of two commits; 0 to 1000, and fractions such as 0.5 are allowed. It"
            + " trades latency for messages: more adds share one CAS, and each may wait that much longer. An add that"
            + " finds the node idle is committed at once. With --ack local, a kill can lose the adds of one more"
            + " interval."})
    double commitMillis;

    @Option(names = "--slots", paramLabel = "COUNT", description = {
        "How many commits may be in flight at once, each to a slot of its own in seq-kv; 1 to 64. The node uses more"
            + " than one while a round trip to seq-kv takes 1 ms or longer and more adds than this number are waiting."
            + " From 5 ms on, except with --read fresh, three waiting adds are enough. Two are enough for a second"
            + " slot if they usually come in pairs, as with two busy clients. Each commit costs two messages,"
            + " so --slots 1 sends the fewest."})
    int slots = FlusherSettings.SLOTS;

    @Option(names = "--max-waiting", paramLabel = "REQUESTS", description = {
        "How many adds may wait for their commit, and how many reads for seq-kv. Further requests get error 11."})
    int maxWaiting = FlusherSettings.MAX_WAITING;

    @Option(names = "--gossip-interval", paramLabel = "MILLIS", description = {
        "The shortest time between two gossip rounds of this node, unless its news seem to be lost. It is 15 times"
            + " as long when nothing changes."})
    int gossipMillis = FlusherSettings.GOSSIP_MILLIS;

    @Option(names = "--lookup-interval", paramLabel = "MILLIS", description = {
        "The shortest time between two look-ups. A look-up reads one peer's main slot in seq-kv, and also its extra"
            + " slots if its total has stopped growing. The time is 8 times as long when nothing changes."})
    int lookupMillis = FlusherSettings.LOOKUP_MILLIS;

    @Option(names = "--rehearsal", paramLabel = "MILLIS", description = {
        "The longest time for which the node rehearses in memory before it answers init; 0 for none. It ends sooner"
            + " when it is warm, or when another message arrives. A cluster with more than 4 nodes for each processor"
            + " does not rehearse."})
    int rehearsalMillis = Rehearsal.MILLIS;

    @Option(names = "--stats", paramLabel = "SECONDS", description = {
        "Print a line of figures to stderr at this interval; 0 for never."})
    int statsSeconds;

    FlusherSettings flusherSettings() {
        long gossipNanos = TimeUnit.MILLISECONDS.toNanos(gossipMillis);
        long lookupNanos = TimeUnit.MILLISECONDS.toNanos(lookupMillis);
        return FlusherSettings.DEFAULTS
                .withAckLocal(ack == Ack.local)
                .withReadFresh(reads == Reads.fresh)
                .withLimits(FlusherSettings.DRAIN_LIMIT, maxWaiting)
                .withCommitNanos(Math.round(commitMillis * NANOS_PER_MILLI))
                .withSpreadingNanos(gossipNanos, lookupNanos)
                .withSlots(slots);
    }

    /** The first invalid value, as a sentence; null if all are valid. */
    String error() {
        String[] errors = {
            commitIntervalError(),
            below(1, "--slots", slots),
            above(FlusherSettings.MOST_SLOTS, "--slots", slots),
            below(1, "--max-waiting", maxWaiting),
            below(1, "--gossip-interval", gossipMillis),
            below(1, "--lookup-interval", lookupMillis),
            below(0, "--rehearsal", rehearsalMillis),
            below(0, "--stats", statsSeconds),
        };
        for (String error : errors) { // a stream's lambda would delay init_ok
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    private String commitIntervalError() {
        if (commitMillis >= 0 && commitMillis <= MAX_COMMIT_MILLIS) {
            return null;
        }
        return "--commit-interval must be from 0 to " + MAX_COMMIT_MILLIS + " milliseconds, not " + commitMillis;
    }

    private static String below(int least, String name, int value) {
        return value >= least ? null : name + " must be " + least + " or more, not " + value;
    }

    private static String above(int most, String name, int value) {
        return value <= most ? null : name + " must be " + most + " or less, not " + value;
    }
}
