package gcounter.services.text;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;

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
        try (BOMInputStream bytes =
                BOMInputStream.builder().setPath(file).setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE).get()) {
            Charset encoding = bytes.hasBOM() ? Charset.forName(bytes.getBOMCharsetName()) : StandardCharsets.UTF_8;
            return IOUtils.toString(bytes, encoding);
        }
    }
}
