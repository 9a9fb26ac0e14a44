/**
 * Gets the workbench ready before the clock starts, so that its own start does not appear as a node's latency.
 * {@link gcounter.maelstrom.rehearsal.WorkbenchRehearsal} says when and how. Each stand-in has a thread of its own.
 */
package gcounter.maelstrom.rehearsal;
