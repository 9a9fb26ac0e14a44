/**
 * {@code counterd}: the node's core in one process, with a network around it.
 *
 * <p>Each event loop is a handler with a lane of its own ({@link gcounter.maelstrom.daemon.LoopHandler}), and owns its
 * connections. The flusher runs on the thread that has its turn, and schedules replies on the event loops. The package
 * uses the core and the store, and nothing of the workbench.
 *
 * <p>{@code ClientLimits} bounds the memory that clients take. {@code Watchdog} ends a daemon that has stalled.
 */
package gcounter.maelstrom.daemon;
