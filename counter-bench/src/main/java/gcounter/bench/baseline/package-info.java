/**
 * Whole nodes to compare with, for {@code --bin}: the node with a locked hand-over, group commit under a mutex, the
 * usual solution with a CAS for each add, the least that keeps the promise, and the floor, which only replies. They use
 * the node's own framing, scanner, parser and outbox, so they differ only in the part that is compared.
 */
package gcounter.bench.baseline;
