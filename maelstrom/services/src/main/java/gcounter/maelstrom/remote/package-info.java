/**
 * The network code that the daemon and its clients share: certificates, outgoing connections, and the splitting of
 * lines. It runs on the event loop of each connection, and does not interpret messages.
 */
package gcounter.maelstrom.remote;
