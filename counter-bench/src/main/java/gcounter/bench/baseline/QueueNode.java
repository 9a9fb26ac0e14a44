package gcounter.bench.baseline;

/** The node with a {@link QueueHandOver}. It differs in nothing else, so it shows what the ring buffer gains. */
public final class QueueNode {
    private QueueNode() {}

    public static void main(String[] args) {
        QueueHandOver handOver = new QueueHandOver();
        QueueHandOver spare = new QueueHandOver();
        new BaselineProgram("queue-node", "is the node with one queue element for each request.", System.out)
                .run(args, handOver, handOver.writer, spare, spare.writer);
    }
}
