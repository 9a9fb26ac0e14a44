/**
 * Replies to clients, and the requests that wait for one. Every request is answered in time, or not at all.
 * Used by the flusher. Knows neither the counter nor the store.
 */
package gcounter.node.reply;
