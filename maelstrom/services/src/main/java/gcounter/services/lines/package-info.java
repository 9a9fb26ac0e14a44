/**
 * Lines over TCP, for the daemon and its clients: outgoing connections, and the splitting of lines. It runs on the
 * event loop of each connection, and does not interpret messages.
 */
package gcounter.services.lines;
