package gcounter.bench.tool.report;

import gcounter.lab.run.ReportLedger;
import gcounter.services.flags.OptionRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Writes files that {@code bench} derives from results, and replaces only those that it has written itself. A report
 * that is not in the {@link ReportLedger} may have been edited, so it is copied first. Immutable.
 *
 * @param directory holds the ledger
 */
public record OwnFiles(Path directory) {
    private static final String TITLE = "(?i:Benchmarks|Benchmarks of the counter|How fast the counter is"
            + "|The experiment|The new run against the old one)";
    /** Releases up to 1.14.0 kept no ledger. Their text, Markdown, page, verdicts and plots begin like this. */
    private static final Pattern OF_EARLIER_RELEASE = Pattern.compile(String.join("|",
            TITLE + "\n(?s:.*)\n## How it was measured\n",
            "Machine: \\d+ processor.*\nFlags: ",
            "### (?:.+: )?" + TITLE + "\n(?s:.*)\n<sub>",
            "<!DOCTYPE html>\n(?s:.*?)<title>" + TITLE + "</title>\n<meta name=\"color-scheme\"",
            "\\{\n  \"format\" : 1,\n  \"verdict\"",
            "<svg xmlns=\"[^\"]+\" class=\"drawing\""));

    /**
     * Writes all files, or none if one of them must not be replaced.
     *
     * @param console takes a line if reports were copied
     */
    public void write(Map<Path, String> texts, Consumer<String> console) throws IOException {
        requireReplaceable(texts.keySet(), true);
        ReportLedger ledger = new ReportLedger(directory);
        ledger.copyEdited(texts.keySet(), console);
        ledger.enter(texts);
        for (Map.Entry<Path, String> text : texts.entrySet()) {
            Files.createDirectories(text.getKey().toAbsolutePath().getParent());
            Files.writeString(text.getKey(), text.getValue());
        }
    }

    /**
     * Checks that none of the files has content that is not from {@code bench}.
     *
     * @param hasOut whether the command can write to another directory
     * @throws OptionRules.InvalidOptionException if one has
     */
    public void requireReplaceable(Collection<Path> files, boolean hasOut) throws IOException {
        ReportLedger ledger = new ReportLedger(directory);
        for (Path file : files) {
            if (ReportLedger.hasContent(file) && !isOwn(file, ledger)) {
                throw new OptionRules.InvalidOptionException(file + " is where the report goes, but bench did not write"
                        + " it, or it has been edited; move it away"
                        + (hasOut ? ", or choose another directory with --out" : ""));
            }
        }
    }

    /** Returns whether {@code bench} has written a file, and nobody has changed it since. */
    public boolean isOwn(Path file) throws IOException {
        return isOwn(file, new ReportLedger(directory));
    }

    private static boolean isOwn(Path file, ReportLedger ledger) throws IOException {
        if (ledger.lists(file)) {
            return ledger.isUnedited(file);
        }
        return OF_EARLIER_RELEASE.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)).lookingAt();
    }
}
