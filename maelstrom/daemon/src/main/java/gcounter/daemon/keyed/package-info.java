/**
 * Adds that are safe to repeat, in a slot of their own, such as {@code g-counter/n0+keys}. To the core, that slot is
 * one more entry of the counter. {@link gcounter.daemon} leads through the classes. The store has to take keys as
 * {@link gcounter.services.kv.KeyValueRequest} says. Run by the flusher.
 */
package gcounter.daemon.keyed;
