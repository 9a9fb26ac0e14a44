/**
 * The {@link ComparisonReport} on findings, as a list of {@link Block}s, and the renderers for text, HTML and Markdown.
 * Main thread.
 */
package gcounter.lab.report;
