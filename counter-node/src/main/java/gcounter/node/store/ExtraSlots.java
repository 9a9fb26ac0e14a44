package gcounter.node.store;

import gcounter.node.safeguard.Safeguard;
import gcounter.node.timer.Timer;

/**
 * The slots that a node uses beside its main slot while the store is slow. Each holds a total of the same growing sum,
 * so the largest is the node's. While one slot has a commit in flight, another can commit a newer total, and an add
 * need not wait for the answer to the commit before its own.
 *
 * <p>This class chooses the slot for each commit. Before it can choose an extra slot, the main slot has to announce it
 * ({@link Announcement}), and this process has to claim it ({@link SlotClaims}). {@link Pacing} decides whether another
 * commit pays, and when it is due. Flusher.
 *
 * <p><b>Why the total stays right.</b>
 * <ol>
 * <li>{@code GroupCommit} acknowledges an add when any slot has committed a total that includes it.
 * <li>Only announced slots take commits. So readers find the total as the largest in those ({@link Survey}).
 * <li>In {@code Startup}, a new process claims the main slot, and then all announced ones. That makes late commits of
 *     its predecessor fail. Only then does it answer requests, from the largest total.
 * <li>The commit that withdraws the announcement gives the main slot the newest total, so no extra slot holds more.
 * </ol>
 */
public final class ExtraSlots implements Timer {
    /** The most slots that a node may use, the main one included. */
    public static final int MOST = 64;

    /** What the node does next. */
    private enum Step {
        /** No commit is in flight, and some adds are new or in doubt: the main slot commits them. */
        COMMIT_TO_MAIN,
        /** All adds are committed, but the main slot may lack some or announce extra slots: it settles when due. */
        SETTLE,
        /** The commits in flight lack some adds, and another commit pays: an idle slot commits them when due. */
        PIPELINE,
        /** The node is settled, or it waits for the answer to a commit. */
        WAIT
    }

    private final Slot main;
    private final Announcement announcement;
    private final SlotClaims claims;
    private final Pacing pacing;
    /** Whether extra slots have paid or were inherited, and the node has not settled since. */
    private boolean hasToSettle;

    /**
     * @param most      how many slots the node may use: 8 by default, and 1 for the main slot alone
     * @param areListed whether the store lists its keys, as a daemon's does and Maelstrom's does not. Then the main
     *                  slot always announces at least 1: see {@link SlotValue}
     * @param isEager   whether a few waiting adds justify extra slots, from a round trip of 5 ms on. Three justify all
     *                  slots. Two justify a second slot, once {@link #onCommitted} has shown that they keep meeting.
     *                  A node is eager unless it is a daemon or has {@code --read fresh}
     */
    public ExtraSlots(Owner owner, Slot main, Slot.Listener listener, int most, boolean areListed, boolean isEager,
            long now) {
        this.main = main;
        this.announcement = new Announcement(main, most, areListed);
        this.claims = new SlotClaims(owner, main, listener);
        this.pacing = new Pacing(owner.kv(), most, isEager, now);
    }

    /** Claims the slots that the main slot announced when it was claimed. */
    public void claimAnnounced(Runnable done) {
        announcement.inherit();
        hasToSettle = !announcement.isSettled(main.total());
        claims.claimAnnounced(done);
    }

    /** The largest total in a claimed slot. It is the node's, once all announced slots are claimed. */
    public long claimedTotal() {
        return claims.largestTotal();
    }

    /** Notes how many adds wait when a commit ends, its own included. */
    public void onCommitted(int waiting) {
        pacing.onCommitted(waiting);
    }

    /**
     * Prepares the next commit, and returns its slot; null if no commit should start now. The caller has to start that
     * commit, with the number from {@link #announcement(Slot)}.
     *
     * <p>Call it once in a turn, because it plans the announcement, starts claims, and sets the timer.
     *
     * @param committed the largest total that a slot is known to hold
     * @param waiting   how many adds wait for their reply, those of the commits in flight included
     * @param closing   whether the node is about to end, and has to settle at once
     */
    public Slot prepareCommit(long total, long committed, int waiting, boolean closing, long now) {
        if (hasToSettle || pacing.pays(waiting)) {
            return prepareAmongAll(total, committed, waiting, closing, now);
        }
        boolean isUncommitted = total > committed; // new adds, or those of a commit in doubt
        return isUncommitted && main.isIdle() ? main : null;
    }

    private Slot prepareAmongAll(long total, long committed, int waiting, boolean closing, long now) {
        long inFlight = claims.largestInFlight();
        long covered = Math.max(committed, inFlight);
        boolean isCommitting = inFlight != SlotValue.NO_TOTAL;
        boolean mayPipeline = announcement.isAllowed() && !closing;
        Step step = chooseStep(total, covered, waiting, isCommitting, mayPipeline);

        hasToSettle = isCommitting || !announcement.isSettled(total);
        if (!mayPipeline) {
            // Safe beside commits in flight: no further one starts, and the main slot's next has the newest total.
            announcement.withdraw();
        }
        pacing.cancelTimer();
        Slot chosen = switch (step) {
            case COMMIT_TO_MAIN -> main;
            case SETTLE -> settleIfDue(closing, now);
            case PIPELINE -> pipelineIfDue(waiting, now);
            case WAIT -> null;
        };
        if (chosen != null) {
            pacing.onCommitStarted(now);
        }
        return chosen;
    }

    /**
     * Returns the case that holds, and has no effects. A commit in doubt is not in flight. So any slot may commit its
     * adds again, and an extra slot may stay in doubt until it is chosen the next time.
     *
     * @param covered the largest total that is committed or in flight
     */
    private Step chooseStep(long total, long covered, int waiting, boolean isCommitting, boolean mayPipeline) {
        boolean hasUncoveredAdds = total > covered;
        if (isCommitting) {
            return hasUncoveredAdds && mayPipeline && pacing.pays(waiting) ? Step.PIPELINE : Step.WAIT;
        }
        if (hasUncoveredAdds) {
            return Step.COMMIT_TO_MAIN;
        }
        return announcement.isSettled(total) ? Step.WAIT : Step.SETTLE;
    }

    /** Returns the main slot for the commit that settles; null if adds may still come, so that it is too early. */
    private Slot settleIfDue(boolean closing, long now) {
        boolean isDue = closing || pacing.maySettleOrSetTimer(now);
        return isDue ? settle() : null;
    }

    @Safeguard("the main slot takes the newest total")
    private Slot settle() {
        announcement.withdraw();
        return main;
    }

    /** Returns an idle slot for a commit beside those in flight; null if it is too early, or if none is ready. */
    private Slot pipelineIfDue(int waiting, long now) {
        announcement.announceAll(); // even if it is too early, so that the main slot's next commit announces them
        if (!pacing.mayCommitOrSetTimer(now)) {
            return null;
        }
        int usable = Math.min(announcement.usableSlots(), pacing.slotsFor(waiting));
        claims.claimFirst(usable);
        return claims.idleAmongFirst(usable);
    }

    /** How many slots the next value of this slot has to announce. */
    public int announcement(Slot slot) {
        return slot == main ? announcement.planned() : 0;
    }

    /** Whether the main slot holds this total and announces no others. */
    public boolean isSettled(long total) {
        return announcement.isSettled(total);
    }

    /** Nanoseconds until {@link #prepareCommit} may choose a slot without a further event. */
    @Override
    public long untilNext(long now) {
        return pacing.untilTimer(now);
    }
}
