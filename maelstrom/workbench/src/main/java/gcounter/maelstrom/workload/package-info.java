/**
 * The g-counter workload: the clients, their schedule, and the history of their operations. Start reading at
 * {@code Clients}. All clients are state machines on the conductor's thread. They know nothing of processes or
 * connections.
 */
package gcounter.maelstrom.workload;
