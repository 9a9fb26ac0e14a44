/** The flags, their validation and the exit statuses that the workbench and the daemon share. Main thread. */
package gcounter.maelstrom.cli;
