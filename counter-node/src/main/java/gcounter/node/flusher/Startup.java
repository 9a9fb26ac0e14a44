package gcounter.node.flusher;

import gcounter.node.safeguard.Safeguard;
import gcounter.node.store.FurtherSlots;
import gcounter.node.store.Slot;

/** Takes a process from init to its first answer. Each step calls {@link #run} when it is done. */
final class Startup implements Runnable {
    /** The error text for a request that expires before the node is ready. */
    static final String SILENCE = "seq-kv has not answered since this node started; nothing was done";

    private final Replica replica;
    private final Slot main;
    private final FurtherSlots further;
    private final boolean listsSlots;
    private int step;

    Startup(Replica replica, boolean listsSlots) {
        this.replica = replica;
        this.main = replica.groupCommit.main;
        this.further = replica.groupCommit.further;
        this.listsSlots = listsSlots;
    }

    @Override
    public void run() {
        switch (++step) {
            case 1 -> main.claim(further.announcement(main), this);
            case 2 -> further.claimAnnounced(this);
            case 3 -> claimForExtension();
            case 4 -> catchUp();
            default -> replica.onReady();
        }
    }

    private void claimForExtension() {
        if (replica.extension == null) {
            run();
        } else {
            replica.extension.claim(() -> main.confirm(total -> run())); // as for a further slot
        }
    }

    /** Reads the other slots if an earlier process, under any name, may have answered reads with their totals. */
    private void catchUp() {
        @Safeguard("no read falls below a predecessor's")
        boolean mayHavePredecessor = main.isInherited() || listsSlots;
        if (mayHavePredecessor) {
            replica.reader().readOthers(this);
        } else {
            run();
        }
    }
}
