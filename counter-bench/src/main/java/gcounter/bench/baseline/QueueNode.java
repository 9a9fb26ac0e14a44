package gcounter.bench.baseline;

import gcounter.node.CounterNode;

/** The node with a {@link QueueHandOver}. It differs in nothing else, so it shows what the ring buffer gains. */
public final class QueueNode {
    private QueueNode() {}

    public static void main(String[] args) {
        if (!VersionFlag.answer("queue-node", args, System.out)) {
            QueueHandOver handOver = new QueueHandOver();
            QueueHandOver spare = new QueueHandOver();
            CounterNode.run(args, handOver, handOver.writer, spare, spare.writer);
        }
    }
}
