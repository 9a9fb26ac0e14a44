/** Keeps the former name of the main class, for programs that start it by that name. Main thread. */
package gcounter.bench.suite;
