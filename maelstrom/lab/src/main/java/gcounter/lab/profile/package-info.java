/**
 * Flame graphs and flight recordings of nodes that run on a JVM. Used by the thread that runs the test.
 * The package works with environment variables and files, and does not depend on tests.
 */
package gcounter.lab.profile;
