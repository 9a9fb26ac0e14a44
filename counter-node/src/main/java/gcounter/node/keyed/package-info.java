/**
 * Adds that are safe to repeat, in a slot of their own, such as {@code g-counter/n0+keys}. To the other packages that
 * slot is one more entry of the counter. A program that calls {@code Submitter.addOnce} gives its flusher a
 * {@code KeyedAdds}. Run by the flusher.
 */
package gcounter.node.keyed;
