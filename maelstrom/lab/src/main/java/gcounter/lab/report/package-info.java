/**
 * A report on an experiment, as a list of {@link Block}s, and its renderers for text, HTML and Markdown. Main thread.
 */
package gcounter.lab.report;
