package gcounter.maelstrom.run;

import gcounter.lab.document.Page;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.report.TestReport;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.MessageFile;
import gcounter.maelstrom.store.TestDirectory;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.services.flags.FileErrors;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** Writes the report and the message log of a test after its verdict. Runs on the test's thread. */
final class ReportWriter {
    private ReportWriter() {
    }

    /** Writes the files that the options ask for. A failure is printed, and does not change the verdict. */
    static void write(TestOptions options, TestRecord recorded, Evaluation evaluation, TestResults results,
                      TestDirectory store, Console console) {
        try {
            List<TimedMessage> messages = recorded.timedMessages();
            MessageFile.write(messages, store.messages());
            if (!options.output().report()) {
                return;
            }
            Page page = new Page("A test of a grow-only counter").verdict(
                    results.valid().name().toLowerCase(Locale.ROOT), results.valid().headline(), evaluation.reason());
            evaluation.beyondMaelstrom().ifPresent(page::paragraph);
            evaluation.remarks().forEach(page::paragraph);
            page.listing(options.command());
            new TestReport(page, results, recorded.timing().asked(), recorded.history(),
                    recorded.workload().ownDelays(), messages).write(store.directory());
        } catch (IOException | RuntimeException | Error e) {
            // Errors too: the verdict is already printed, and the exit status has to match it.
            String reason = e instanceof IOException failure ? FileErrors.describe(failure) : e.toString();
            console.line("The report could not be made: " + reason + ".");
        }
    }
}
