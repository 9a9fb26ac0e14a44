/**
 * Stress tests of the state that handlers and flusher share. jcstress runs them with many interleavings and compiler
 * modes, and its own threads play the handlers and the flusher.
 * They use only the node's intake. {@code .ci/run} runs them.
 */
package gcounter.bench.stress;
