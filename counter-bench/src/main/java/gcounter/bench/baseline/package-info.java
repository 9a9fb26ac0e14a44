/**
 * Whole nodes to compare the product with, for {@code --bin}. They use the product's own framing, scanner, parser and
 * outbox, so they differ only in the part that is compared.
 *
 * <ul>
 * <li>{@code LockedNode} is the product with a locked hand-over.
 * <li>{@code QueueNode} is the product with one queue element for each request, and no ring buffer.
 * <li>{@code MutexCounter} does group commit under a mutex.
 * <li>{@code CasPerAddCounter} is the usual solution, with a CAS for each add.
 * <li>{@code CommitNode} only stores adds and then acknowledges them.
 * <li>{@code FloorNode} only replies.
 * </ul>
 *
 * <p>The baselines are built to win. They have the product's JVM options and its rehearsal, which {@code --rehearsal}
 * limits. Each has its own class-data archive, and they use neither logging nor reflection while they serve.
 * Like the flusher, they take events without a pattern {@code switch}, because linking one slows the start.
 * {@code BaselineNodeIT} runs each baseline that stores its adds in the workbench, with the faults that it can stand.
 */
package gcounter.bench.baseline;
