package gcounter.node.exploration;

import gcounter.node.NodeRig;
import gcounter.node.flusher.FlusherSettings;
import java.util.List;

/**
 * The size of an exploration. Losses, duplicates and delays have no bound: see {@link Model}.
 *
 * @param adds     how many adds the clients send, to either node
 * @param reads    how many reads they send, to either node
 * @param lives    how many processes node n0 has, one after the other; n1 has one
 * @param zombies  whether a process of n0 may go on after the next has started
 * @param calls    how many messages a process may send to seq-kv; stale answers alone could make it claim for ever
 * @param repeats  how often a message that has changed seq-kv may change it again
 * @param waits    how often time passes, for one process each time
 * @param pauses   the milliseconds that may pass, beside the time until the process's next timer
 * @param races    how many adds the handler may publish during a turn of the flusher, just before the drain
 * @param slots    how many slots an earlier process of n0 has used; with 1, there was none, and the store is empty
 * @param prompt   how many steps of the first process of n0 come before all others, without a fault
 * @param burst    how many of the adds that process then gets at once; it may send so many more calls
 */
record Bounds(FlusherSettings settings, int adds, int reads, int lives, boolean zombies, int calls,
        int repeats, int waits, List<Integer> pauses, int races, int slots, int prompt, int burst) {
    /** After so many prompt steps, the first process has claimed its main slot. */
    static final int MAIN_CLAIMED = 5;
    /** After so many, it has claimed both slots, and answers requests. */
    static final int CLAIMED = 10;
    /** No step is prompt, so faults may hit the first claims too. */
    static final int UNCLAIMED = 0;
    /** All steps are prompt until no message is in flight. */
    private static final int UNTIL_IDLE = Integer.MAX_VALUE;

    /** Starts bounds for nodes with the default reads. */
    static Builder view() {
        return new Builder(NodeRig.DURABLE);
    }

    /** Starts bounds for nodes with fresh reads. */
    static Builder fresh() {
        return new Builder(NodeRig.FRESH);
    }

    int callsOf(int process) {
        return process == 0 ? calls + burst : calls;
    }

    @Override
    public String toString() {
        return String.format("%s adds=%s reads=%s lives=%s zombies=%b calls=%s repeats=%s waits=%s pauses=%s races=%s"
                + " slots=%s prompt=%s burst=%s",
                settings.readFresh() ? "fresh" : "view", adds, reads, lives, zombies, calls, repeats, waits, pauses,
                races, slots, prompt, burst);
    }

    /** Names the values of bounds. Node n0 has one life, and nothing happens that is not named. */
    static final class Builder {
        private final FlusherSettings settings;
        private int adds;
        private int reads;
        private int lives = 1;
        private boolean zombies;
        private int calls;
        private int repeats;
        private int waits;
        private List<Integer> pauses = List.of();
        private int races;

        private Builder(FlusherSettings settings) {
            this.settings = settings;
        }

        Builder adds(int count) {
            adds = count;
            return this;
        }

        Builder reads(int count) {
            reads = count;
            return this;
        }

        Builder lives(int count) {
            lives = count;
            return this;
        }

        Builder zombies() {
            zombies = true;
            return this;
        }

        Builder calls(int count) {
            calls = count;
            return this;
        }

        Builder repeats(int count) {
            repeats = count;
            return this;
        }

        Builder waits(int count) {
            waits = count;
            return this;
        }

        Builder pauseMillis(int millis) {
            pauses = List.of(millis);
            return this;
        }

        Builder races(int count) {
            races = count;
            return this;
        }

        /** Bounds within which nodes use their main slots alone. */
        Bounds oneSlot() {
            return new Bounds(settings, adds, reads, lives, zombies, calls, repeats, waits, pauses, races, 1, 0, 0);
        }

        /**
         * Bounds within which n0 uses two slots. In addition to {@link #calls}, a process may send eight messages to
         * claim them, one for each add, two when time passes, and four for each fresh read.
         */
        Bounds twoSlots(int prompt) {
            int needed = 8 + adds + 2 * waits + (settings.readFresh() ? 4 * reads : 0);
            return severalSlots(2, needed + calls, prompt, 0);
        }

        /**
         * Bounds in which n0 has claimed three slots, and starts with a commit in flight to each. In addition to
         * {@link #calls}, a process may send twelve messages to claim them.
         */
        Bounds threeCommitsInFlight() {
            return severalSlots(3, 12 + calls, UNTIL_IDLE, 3);
        }

        private Bounds severalSlots(int slots, int allCalls, int prompt, int burst) {
            return new Bounds(settings.withSlots(slots), adds, reads, lives, zombies, allCalls, repeats, waits, pauses,
                    races, slots, prompt, burst);
        }
    }
}
