package gcounter.bench.baseline;

import gcounter.node.CounterNode;

/** The node with a {@link LockedHandOver}. It differs in nothing else, so it shows what the lock-free path gains. */
public final class LockedNode {
    private LockedNode() {}

    public static void main(String[] args) {
        if (!VersionFlag.answer("locked-node", args, System.out)) {
            LockedHandOver handOver = new LockedHandOver();
            LockedHandOver spare = new LockedHandOver();
            CounterNode.run(args, handOver, handOver.lane, spare, spare.lane);
        }
    }
}
