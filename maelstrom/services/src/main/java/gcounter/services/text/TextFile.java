package gcounter.services.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.XmlStreamReader;

/** Reads a user's text file, in the encoding of its byte-order mark, and otherwise as UTF-8. Stateless. */
public final class TextFile {
    /** For errors. */
    public static final String ENCODINGS = "in UTF-8, or in UTF-16 with a byte-order mark";

    private static final char REPLACEMENT = '\uFFFD';

    private TextFile() {
    }

    /** @throws IOException also if some bytes make no sense in the encoding */
    public static String read(Path file) throws IOException {
        String text = readLeniently(file);
        if (text.indexOf(REPLACEMENT) >= 0 || text.indexOf('\0') >= 0) {
            throw new IOException("it is not text " + ENCODINGS);
        }
        return text;
    }

    /** Replaces bytes that make no sense in the encoding. */
    public static String readLeniently(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            return IOUtils.toString(XmlStreamReader.builder().setInputStream(bytes).get());
        }
    }
}
