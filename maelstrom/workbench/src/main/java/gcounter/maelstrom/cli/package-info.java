/**
 * The command line: a class for each command, and the validation of flags. Start reading at {@code Main}. It runs on
 * the main thread. No other package of this module depends on it.
 */
package gcounter.maelstrom.cli;
