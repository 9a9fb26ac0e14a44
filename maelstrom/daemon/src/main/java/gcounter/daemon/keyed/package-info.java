/**
 * Adds that are safe to repeat, in a slot of their own, such as {@code g-counter/n0+keys}. To the other packages that
 * slot is one more entry of the counter. A program that calls {@code Submitter.addOnce} gives its flusher a
 * {@code KeyedAdds}. Run by the flusher.
 *
 * <p>The store's {@code cas} and {@code read} have to take a field {@code keys}, which maps keys to deltas. If the
 * store knows some of these keys, it has to fail with error 1000 and return them with their deltas.
 *
 * <p>The node repeats a commit only while its adds wait. Then it cancels the commit by raising the fence. The node
 * acknowledges a repeated add only after it has read the slot that holds the first one, so that its reads include it.
 */
package gcounter.daemon.keyed;
