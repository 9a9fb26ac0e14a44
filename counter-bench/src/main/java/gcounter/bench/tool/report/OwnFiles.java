package gcounter.bench.tool.report;

import gcounter.lab.run.AtomicFile;
import gcounter.lab.run.ReportLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;

/**
 * Writes files that {@code bench} derives from results, and replaces only those that the {@link ReportLedger} lists.
 * Immutable.
 *
 * @param directory holds the ledger
 */
public record OwnFiles(Path directory) {
    /** A run that has measured also ends here, and it can't change its directory any more. */
    private static final String ELSEWHERE = "let 'bench report' or 'bench compare' write it elsewhere, with --out";

    /** Writes all files, or none if one of them must not be replaced. */
    public void write(Map<Path, String> texts) throws IOException {
        ReportLedger ledger = new ReportLedger(directory);
        ledger.requireReplaceable(texts.keySet(), ELSEWHERE);
        ledger.enter(texts);
        for (Map.Entry<Path, String> text : texts.entrySet()) {
            Path file = text.getKey();
            Path parent = Files.createDirectories(file.toAbsolutePath().getParent());
            boolean isPlain = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.isWritable(file);
            if (Files.isWritable(parent) && (isPlain || Files.notExists(file, LinkOption.NOFOLLOW_LINKS))) {
                AtomicFile.write(file, text.getValue());
            } else {
                Files.writeString(file, text.getValue()); // a link or a device stays, and a protected file is an error
            }
        }
    }
}
