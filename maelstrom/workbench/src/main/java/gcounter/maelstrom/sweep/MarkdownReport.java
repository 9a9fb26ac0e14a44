package gcounter.maelstrom.sweep;

import com.google.common.hash.Hashing;
import gcounter.lab.run.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A sweep's {@code report.md}, which users edit for their documents. Its last line is a comment with the checksum of
 * the rest, so that a sweep replaces only what it has written itself. Immutable.
 */
public record MarkdownReport(Path file) {
    private static final String CHECKSUM = "\n<!-- A sweep replaces this file only while it has this checksum: ";

    /** Returns whether the file has text that no sweep has written. */
    public boolean isEdited() throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        // Files.readString would reject a user's file in another encoding.
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        int end = text.lastIndexOf(CHECKSUM);
        return end < 0 || !text.equals(withChecksum(text.substring(0, end)));
    }

    void writeUnlessEdited(String markdown) throws IOException {
        if (!isEdited()) {
            AtomicFile.write(file, withChecksum(markdown));
        }
    }

    void deleteUnlessEdited() throws IOException {
        if (!isEdited()) {
            Files.deleteIfExists(file);
        }
    }

    private static String withChecksum(String markdown) {
        return markdown + CHECKSUM + Hashing.crc32c().hashString(markdown, StandardCharsets.UTF_8) + " -->\n";
    }
}
