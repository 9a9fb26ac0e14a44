/**
 * {@code counterd}: the node's core in one process, with a network around it. {@link gcounter.daemon.Daemon} connects
 * the core, the server and HTTP, and starts and stops them. Main thread. The module uses nothing of the workbench.
 */
package gcounter.daemon;
