/**
 * One description for each of our benchmarks: its figures, its baselines, and the questions that it answers. Any
 * thread. Other packages ask the {@link Catalog}, and never look at a name.
 */
package gcounter.bench.tool.catalog;
