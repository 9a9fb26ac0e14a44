package gcounter.maelstrom.cause;

import gcounter.maelstrom.cluster.net.MessageLog;
import gcounter.maelstrom.results.TestResults;
import gcounter.services.shell.Launcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Builds the command that repeats a test with its seed and some other flags. */
final class Rerun {
    /** The number of messages differs from run to run. */
    private static final double MARGIN = 1.5;
    private static final long SHORTEST_SECONDS = 5;

    private final TestResults results;
    private final List<String> flags;
    private final List<String> nodeArguments;

    /** @param arguments those of the test's command line */
    Rerun(List<String> arguments, TestResults results) {
        this.results = results;
        flags = new ArrayList<>(arguments.stream().takeWhile(word -> !word.equals("--")).toList());
        nodeArguments = arguments.subList(flags.size(), arguments.size());
        remove("--test-count");
        set("--seed", Long.toString(results.test().seed()));
    }

    Rerun set(String flag, String value) {
        remove(flag);
        flags.add(flag);
        flags.add(value);
        return this;
    }

    private void remove(String flag) {
        flags.removeIf(word -> word.startsWith(flag + "="));
        for (int at = flags.indexOf(flag); at >= 0; at = flags.indexOf(flag)) {
            flags.subList(at, Math.min(at + 2, flags.size())).clear();
        }
    }

    /** Keeps all messages. If no journal holds that many, it shortens the test, and then lowers its rate. */
    Rerun withJournal() {
        double needed = Math.max(MessageLog.DEFAULT_KEPT, MARGIN * results.net().all().msgCount());
        if (needed > MessageLog.MAX_KEPT) {
            long seconds = results.test().timeLimit().longValue();
            double fittingSeconds = seconds * (MessageLog.MAX_KEPT / needed);
            long shorter = Math.min(seconds, Math.max(SHORTEST_SECONDS, (long) fittingSeconds));
            remove("--warm-up"); // it may not exceed the time limit
            set("--time-limit", Long.toString(shorter));
            if (fittingSeconds < shorter) {
                double rate = Objects.requireNonNullElse(results.rate().achieved(), results.test().rate());
                set("--rate", Long.toString((long) Math.ceil(rate * fittingSeconds / shorter)));
            }
        }
        return set("--keep-messages", Long.toString((long) Math.min(needed, MessageLog.MAX_KEPT)));
    }

    String command() {
        return Launcher.WORKBENCH.command(Stream.concat(flags.stream(), nodeArguments.stream()).toList());
    }
}
