/**
 * Writes the tables of figures and the picture into the repository's pages. Main thread.
 */
package gcounter.bench.tool.readme;
