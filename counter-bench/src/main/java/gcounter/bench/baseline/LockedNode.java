package gcounter.bench.baseline;

/** The node with a {@link LockedHandOver}. It differs in nothing else, so it shows what the lock-free path gains. */
public final class LockedNode {
    private LockedNode() {}

    public static void main(String[] args) {
        LockedHandOver handOver = new LockedHandOver();
        LockedHandOver spare = new LockedHandOver();
        new BaselineProgram("locked-node", "is the node with a lock for each handler's buffer.", System.out)
                .run(args, handOver, handOver.lane, spare, spare.lane);
    }
}
