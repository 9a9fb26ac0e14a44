package gcounter.maelstrom.cluster.process;

import java.util.Map;

/** Explains the exit status of a node's process. Stateless. */
public final class EndOfProcess {
    /** A process that is killed by a signal exits with this number plus the signal's. */
    private static final int SIGNALLED = 128;
    private static final Map<Integer, String> SIGNALS = Map.of(2, "SIGINT", 4, "SIGILL", 6, "SIGABRT", 7, "SIGBUS",
            8, "SIGFPE", 9, "SIGKILL, as when the system runs out of memory", 11, "SIGSEGV", 13, "SIGPIPE",
            15, "SIGTERM");

    private EndOfProcess() {
    }

    /** Returns the status, with its meaning if that is known. */
    public static String describe(int status) {
        String signal = SIGNALS.get(status - SIGNALLED);
        return "exit status " + status + (signal != null ? " (" + signal + ")"
                : status == 0 ? " (a node has to run until its stdin ends)" : "");
    }
}
