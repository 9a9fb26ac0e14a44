/**
 * The records that {@code results.json} holds. Start at {@link gcounter.maelstrom.results.TestResults}. A component's
 * key is its name in kebab case, and a null component is usually left out. The checks' own records are in
 * {@code check}. Immutable; for any thread.
 */
package gcounter.maelstrom.results;
