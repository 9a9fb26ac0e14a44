/**
 * The checks that turn a history into a verdict. Start reading at {@code WorkloadCheck}. They run once, after the test,
 * and know nothing of how the history was recorded.
 */
package gcounter.maelstrom.check;
