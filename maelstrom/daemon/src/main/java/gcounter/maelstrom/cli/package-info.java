/** Keeps a released name of the daemon's main class. Main thread. */
package gcounter.maelstrom.cli;
