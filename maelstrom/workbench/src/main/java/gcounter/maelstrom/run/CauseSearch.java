package gcounter.maelstrom.run;

import gcounter.maelstrom.cause.Diagnosis;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.TestResults;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs the {@link Diagnosis} of a test that went wrong, on a thread of its own and for a limited time. Stateless. */
final class CauseSearch {
    /** Bounds the search, whose cost depends on what the nodes sent. */
    private static final long MOST_SECONDS = 60;

    private CauseSearch() {
    }

    /** Returns the results with their cause, if there is one. A failure is printed, and the verdict stands. */
    static TestResults addCause(TestResults results, TestRecord recorded, TestOptions options, Console console)
            throws InterruptedException {
        if (results.valid() == Verdict.VALID || results.valid() == Verdict.UNKNOWN && results.partial()) {
            return results;
        }
        FutureTask<Optional<CauseResult>> search = new FutureTask<>(
                () -> new Diagnosis(results, recorded.history(), recorded.timedMessages(), options.command()).cause());
        Thread thread = new Thread(search, "diagnosis");
        thread.setDaemon(true);
        thread.start();
        try {
            return search.get(MOST_SECONDS, TimeUnit.SECONDS).map(results::withCause).orElse(results);
        } catch (ExecutionException e) {
            console.line("The search for the cause failed: " + e.getCause() + ".");
        } catch (TimeoutException e) {
            console.line("The search for the cause was given up after " + MOST_SECONDS + " s. Try a shorter test, "
                    + "or fewer clients.");
        }
        return results;
    }
}
