package gcounter.lab.run;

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

/**
 * The checksums of the reports that were written for a directory. They tell a report from a file that the user has
 * written or edited. The ledger only grows, and a text enters it before it is written. So it has every text that
 * reached a file, despite a crash or a second process. An instance has the entries that were there when it was read.
 * Immutable.
 */
public final class ReportLedger {
    public static final String FILE = ".report-checksums";

    private final Path directory;
    private final List<String> entries;

    /** Reads the ledger of a directory. */
    public ReportLedger(Path directory) throws IOException {
        Path ledger = directory.resolve(FILE);
        byte[] content = Files.exists(ledger) ? Files.readAllBytes(ledger) : new byte[0];
        this.directory = directory;
        // Files.readAllLines would reject the whole ledger for one damaged line.
        this.entries = new String(content, StandardCharsets.UTF_8).lines().toList();
    }

    /** Returns whether writing to a file would lose something. A device or an empty file has nothing to lose. */
    public static boolean hasContent(Path file) throws IOException {
        return Files.isRegularFile(file) && Files.size(file) > 0;
    }

    /** Records texts that are about to be written to their files. */
    public void enter(Map<Path, String> texts) throws IOException {
        List<String> added = new ArrayList<>();
        texts.forEach((file, text) -> added.add(entry(file, text.getBytes(StandardCharsets.UTF_8))));
        added.removeAll(entries);
        if (added.isEmpty()) {
            return;
        }
        added.add(0, ""); // a crash or an editor may have left the last line unfinished
        Files.createDirectories(directory);
        Files.write(directory.resolve(FILE), added, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Returns whether a file holds a text that was entered for it. */
    public boolean isUnedited(Path file) throws IOException {
        return entries.contains(entry(file, Files.readAllBytes(file)));
    }

    /**
     * Checks that replacing these files loses nothing but reports. One that the ledger does not list may have been
     * edited. A copy would not do, because the reports of 1.14.0 may hold passwords.
     *
     * @param otherwise a further remedy, such as "choose another --name"; empty for none
     * @throws OptionRules.InvalidOptionException naming all such files
     */
    public void requireReplaceable(Collection<Path> files, String otherwise) throws IOException {
        List<String> others = new ArrayList<>();
        for (Path file : files) {
            if (hasContent(file) && !isUnedited(file)) {
                others.add(file.toString());
            }
        }
        OptionRules.require(others.isEmpty(), "A new report would replace what may be your work: "
                + String.join(", ", others) + ". Move that away" + (otherwise.isEmpty() ? "" : ", or " + otherwise));
    }

    private static String entry(Path file, byte[] content) {
        return Hashing.sha256().hashBytes(content) + "  " + file.getFileName();
    }
}
