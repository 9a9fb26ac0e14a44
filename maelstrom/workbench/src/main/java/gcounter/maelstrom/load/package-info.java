/**
 * The command {@code load}: the workbench's clients and checks, against daemons on a real network. One thread runs it,
 * as Netty's event loop. It does not start or stop nodes.
 */
package gcounter.maelstrom.load;
