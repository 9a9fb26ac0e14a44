package gcounter.bench.tool.report;

import com.google.common.hash.Hashing;
import gcounter.services.flags.OptionRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Writes files that {@code bench} derives from results, and replaces only those that it has written itself. A ledger in
 * the directory has the checksum of each, so a file that the user has written or edited is not mistaken for one. The
 * ledger only grows, and a file enters it before it is written. So neither a crash nor a second process makes it
 * wrong. A report without a ledger may have been edited, so it is copied to {@value #EARLIER} first. Immutable.
 *
 * @param directory holds the ledger
 */
public record OwnFiles(Path directory) {
    private static final String LEDGER = ".bench-checksums";
    private static final String EARLIER = "earlier-report";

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

    /** Writes all files, or none if one of them must not be replaced. */
    public void write(Map<Path, String> texts) throws IOException {
        requireReplaceable(texts.keySet(), true);
        keepUnlisted(texts.keySet());
        List<String> entries = new ArrayList<>();
        texts.forEach((file, text) -> entries.add(entry(file, text.getBytes(StandardCharsets.UTF_8))));
        entries.removeAll(ledger());
        Files.createDirectories(directory);
        Files.write(directory.resolve(LEDGER), entries, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        for (Map.Entry<Path, String> text : texts.entrySet()) {
            Files.createDirectories(text.getKey().toAbsolutePath().getParent());
            Files.writeString(text.getKey(), text.getValue());
        }
    }

    private void keepUnlisted(Collection<Path> files) throws IOException {
        List<String> ledger = ledger();
        Path copies = directory.resolve(EARLIER);
        for (int number = 2; Files.exists(copies); number++) {
            copies = directory.resolve(EARLIER + "-" + number);
        }
        for (Path file : files) {
            if (hasContent(file) && !isListed(file, ledger)) {
                Files.copy(file, Files.createDirectories(copies).resolve(file.getFileName()));
            }
        }
    }

    /**
     * Checks that none of the files has content that is not from {@code bench}.
     *
     * @param hasOut whether the command can write to another directory
     * @throws OptionRules.InvalidOptionException if one has
     */
    public void requireReplaceable(Collection<Path> files, boolean hasOut) throws IOException {
        List<String> ledger = ledger();
        for (Path file : files) {
            if (hasContent(file) && !isOwn(file, ledger)) {
                throw new OptionRules.InvalidOptionException(file + " is where the report goes, but bench did not write"
                        + " it, or it has been edited; move it away"
                        + (hasOut ? ", or choose another directory with --out" : ""));
            }
        }
    }

    /** Returns whether writing to a file would lose something. A device or an empty file has nothing to lose. */
    public static boolean hasContent(Path file) throws IOException {
        return Files.isRegularFile(file) && Files.size(file) > 0;
    }

    /** Returns whether {@code bench} has written a file, and nobody has changed it since. */
    public boolean isOwn(Path file) throws IOException {
        return isOwn(file, ledger());
    }

    private static boolean isOwn(Path file, List<String> ledger) throws IOException {
        byte[] content = Files.readAllBytes(file);
        if (isListed(file, ledger)) {
            return ledger.contains(entry(file, content));
        }
        return OF_EARLIER_RELEASE.matcher(new String(content, StandardCharsets.UTF_8)).lookingAt();
    }

    private static boolean isListed(Path file, List<String> ledger) {
        return ledger.stream().anyMatch(entry -> entry.endsWith("  " + file.getFileName()));
    }

    private static String entry(Path file, byte[] content) {
        return Hashing.sha256().hashBytes(content) + "  " + file.getFileName();
    }

    private List<String> ledger() throws IOException {
        Path ledger = directory.resolve(LEDGER);
        return Files.exists(ledger) ? Files.readAllLines(ledger) : List.of();
    }
}
