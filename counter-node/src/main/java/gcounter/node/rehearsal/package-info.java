/**
 * Warms a node up before it answers init: a private instance serves a script that plays clients, peers and the store.
 * Runs on a thread of its own. Knows a node only by its streams and its clock, so the baselines rehearse here too.
 */
package gcounter.node.rehearsal;
