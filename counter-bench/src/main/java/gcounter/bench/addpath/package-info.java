/**
 * What does an add cost when handler threads contend, and what does a path without a lock gain?
 * Handler threads hand over adds, and one flusher thread drains them, as in the node.
 * {@code AddPathTest} holds every {@link gcounter.bench.addpath.AddPath} to the same contract, and the benchmarks check
 * each path against the sum that the handlers have put.
 *
 * <p>The lock-free baselines have the node's capacity, bursts and way of sleeping, and drain as many adds at once. On
 * every path, a handler parses outside any lock, and wakes the flusher once in 1,024 adds. {@code striped} holds its
 * lock only to publish a burst.
 *
 * <p>The paths have these costs for a burst of adds:
 *
 * <ul>
 * <li>{@code node} takes two atomic operations: one on the adder's cell, and one on the lane's count. If the flusher
 *     has drained the lane, the handler also puts the lane into the queue. So all handlers write the queue's tail and
 *     its slots, but at most once for each turn of the flusher.
 * <li>{@code striped} takes two atomic operations, to lock and to unlock. Its handlers write no common memory.
 * <li>{@code lock} and {@code synchronized} take the same two. All handlers write the lock and the end of the buffer.
 * <li>{@code adder+queue} takes one atomic operation for the adder, and one for the queue. All handlers write the
 *     queue's tail and its slots. It is the only path that allocates an object for each add.
 * <li>{@code disruptor} takes no atomic operation with one handler. With more, it takes one to claim the places, and
 *     marks each place as published. All handlers then write the cursor, the marks and the events.
 * <li>{@code disruptor-rings} takes no atomic operation. Its handlers write no common memory.
 * </ul>
 *
 * <p>Memory that all handlers write limits a path on many cores, because only one core at a time can write a cache
 * line.
 *
 * <p>Each path with a lock has the kind of buffer with which it is faster: a double buffer if the handlers share it,
 * and a ring buffer if each handler has its own. Each half of the double buffer is as large as all ring buffers
 * together, so it has twice their memory.
 */
package gcounter.bench.addpath;
