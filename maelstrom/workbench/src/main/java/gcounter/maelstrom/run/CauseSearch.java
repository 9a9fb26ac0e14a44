package gcounter.maelstrom.run;

import com.google.common.io.ByteSource;
import gcounter.maelstrom.cause.Diagnosis;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.TestResults;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/** Runs the {@link Diagnosis} of a test that went wrong, on a thread of its own and for a limited time. Stateless. */
final class CauseSearch {
    /** Bounds the search, whose cost depends on what the nodes sent. */
    private static final long MOST_SECONDS = 60;

    private CauseSearch() {
    }

    /**
     * Returns the results with their cause, if there is one. If the search fails, that is printed, and the results get
     * the facts alone.
     *
     * @param stderr the log of each node
     */
    static TestResults addCause(TestResults results, TestRecord recorded, Map<String, ByteSource> stderr,
                                List<String> arguments, Console console) throws InterruptedException {
        if (results.valid() == Verdict.VALID || results.valid() == Verdict.UNKNOWN && results.partial()) {
            return results;
        }
        AtomicReference<CauseResult> known = new AtomicReference<>();
        FutureTask<Void> search = new FutureTask<>(() -> {
            Trace trace = new Trace(results, recorded.history(), recorded.timedMessages(),
                    recorded.network().messages()::isLost);
            Diagnosis.of(results, trace, stderr, arguments).ifPresent(diagnosis -> {
                known.set(diagnosis.factsAlone());
                known.set(diagnosis.search());
            });
        }, null);
        Thread.ofPlatform().name("diagnosis").daemon().start(search);
        try {
            search.get(MOST_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            console.line("The search for the cause failed: " + e.getCause() + ".");
        } catch (TimeoutException _) {
            console.line("The search for the cause was given up after " + MOST_SECONDS + " s. Try a shorter test, "
                    + "or fewer clients.");
        }
        return results.withCause(known.get());
    }
}
