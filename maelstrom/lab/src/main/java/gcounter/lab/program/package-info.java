/**
 * A node's program: its files, its JVM and options, its machine and CPU time, and builds of other revisions. The
 * classes share no state, so any thread may use them. They do not depend on tests.
 */
package gcounter.lab.program;
