/** The daemon's command line. Start reading at {@code Counterd}. It runs on the main thread. */
package gcounter.daemon.cli;
