/**
 * Whole nodes to compare the product with, for {@code --bin}. They use the product's own framing, scanner, parser and
 * outbox, so they differ only in the part that is compared.
 *
 * <ul>
 * <li>{@code LockedNode} is the product with a locked hand-over.
 * <li>{@code MutexCounter} does group commit under a mutex.
 * <li>{@code CasPerAddCounter} is the usual solution, with a CAS for each add.
 * <li>{@code CommitNode} only stores adds and then acknowledges them.
 * <li>{@code FloorNode} only replies.
 * </ul>
 */
package gcounter.bench.baseline;
