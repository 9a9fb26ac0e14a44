package gcounter.daemon.keyed;

import gcounter.node.flusher.Extension;
import gcounter.node.flusher.Replica;
import gcounter.node.intake.Event;
import gcounter.node.reply.Replies;
import gcounter.node.wire.ErrorCode;

/** Extends the flusher by adds that have a key and are safe to repeat. Flusher. */
public final class KeyedAdds implements Extension {
    /** Follows a node's name in the name of its entry for adds with keys. */
    public static final String SUFFIX = "+keys";

    /** A client's origin that distinguishes the reply to a repeat from the reply to a first add. */
    public interface RepeatListener {
        /** Called just before the outbox gets the {@code add_ok} of a repeat. Flusher. */
        void onRepeat();
    }

    private Replies replies;
    /** Null before init. */
    private KeyedGroups groups;
    private long adds;
    private long commits;

    /** The node that an entry of the counter belongs to. */
    public static String nodeOf(String entry) {
        return entry.endsWith(SUFFIX) ? entry.substring(0, entry.length() - SUFFIX.length()) : entry;
    }

    @Override
    public void attach(Replica replica) {
        replica.counter().nodes().forEach(node -> replica.counter().addEntry(node + SUFFIX));
        replies = replica.replies();
        long remembered = groups == null ? 0 : groups.total();
        groups = new KeyedGroups(replica, replica.owner().node() + SUFFIX, remembered);
        adds = 0; // as the replica's own statistics
        commits = 0;
    }

    @Override
    public void claim(Runnable done) {
        groups.claim(done);
    }

    @Override
    public void accept(Event.KeyedAdd add) {
        String problem = problem(add.key());
        if (problem == null) {
            adds++;
            groups.add(add);
        } else {
            replies.error(add, ErrorCode.MALFORMED_REQUEST, problem + "; nothing was added");
        }
    }

    /** Why the key can't be used; null for a valid one. Stores return only visible ASCII unchanged. */
    private static String problem(String key) {
        if (key.isEmpty()) {
            return "the key is empty: use a different one for each add";
        }
        return key.chars().allMatch(c -> c > ' ' && c <= '~') ? null
                : "the key \"" + key + "\" has a space or another character that is not visible ASCII";
    }

    @Override
    public int start() {
        int started = groups.start() ? 1 : 0;
        commits += started;
        return started;
    }

    @Override
    public int waiting() {
        return groups.waiting();
    }

    @Override
    public long adds() {
        return adds;
    }

    @Override
    public long commits() {
        return commits;
    }

    /** How many adds had a key that was counted before. */
    public long repeated() {
        return groups == null ? 0 : groups.repeated();
    }
}
