/**
 * Fault injection: {@code FaultKind} lists the faults, {@code Nemesis} schedules them, and {@code FaultInjector} starts
 * them. It runs on the conductor's thread, and gets its random generators from the caller.
 */
package gcounter.maelstrom.cluster.fault;
