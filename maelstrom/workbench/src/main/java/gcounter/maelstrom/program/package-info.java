/**
 * A node's program: its files, its JVM and options, the conditions that it runs under, and builds of other revisions.
 * The classes keep no state, so any thread may use them. They do not depend on tests.
 */
package gcounter.maelstrom.program;
