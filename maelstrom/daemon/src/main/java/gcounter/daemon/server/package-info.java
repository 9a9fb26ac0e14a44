/**
 * The daemon's server: event loops, connections, JSON lines, and the links to the store and to the peers.
 *
 * <p>Each event loop is a handler with a lane of its own ({@link gcounter.daemon.server.LoopHandler}), and owns its
 * connections. The flusher runs on the thread that has its turn, and schedules replies on the event loops. The package
 * uses the core and the store, and does not know HTTP.
 *
 * <p>{@code ClientLimits} bounds the memory that clients take. {@code Watchdog} ends a daemon that has stalled.
 */
package gcounter.daemon.server;
