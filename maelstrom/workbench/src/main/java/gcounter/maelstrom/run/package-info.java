/**
 * Runs one test, from the start of the nodes to the verdict. Start reading at {@code TestRun}. One thread starts the
 * nodes, runs the {@code Conductor}, and then checks and reports. The package knows nothing of command lines or real
 * networks.
 */
package gcounter.maelstrom.run;
