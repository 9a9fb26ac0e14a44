package gcounter.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;

class ParsedLineTest {
    private static final String ADD = "{\"src\":\"me\",\"body\":{\"type\":\"add\",\"delta\":1,\"msg_id\":1}}";

    @ParameterizedTest
    @ValueSource(strings = {"", " ", ",", ";", "\r", "\\n", "\0", "\u001e", "{}", "] ["})
    void findsASecondMessageAfterAnySeparator(String separator) throws IOException {
        assertThat(parse(ADD + separator + ADD).hasTextAfterMessage()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"src\":\"m", "{\"type\":\"add\"}", "}", "\0", " 7", ",,", ";", " // a comment"})
    void findsAnyOtherText(String rest) throws IOException {
        assertThat(parse(ADD + rest).hasTextAfterMessage()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\r", ",", " \t, \r"})
    void allowsWhiteSpaceAndOneComma(String rest) throws IOException {
        ParsedLine line = parse(ADD + rest);

        assertThat(line.value()).hasToString(ADD);
        assertThat(line.hasTextAfterMessage()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"     1\t", "1799000000.25 ", "[7] ", "\"sent\" ", "{\"time\":7} "})
    void aMessageAfterAnotherValueIsNoSecondOne(String prefix) throws IOException {
        assertThat(parse(prefix + ADD).hasTextAfterMessage()).isFalse();
    }

    @Test
    void aMessageInsideTheFirstIsNoSecondOne() throws IOException {
        assertThat(parse(ADD.replace("\"src\"", "\"cause\":" + ADD + ",\"src\"")).hasTextAfterMessage()).isFalse();
    }

    /** Jackson reads a long line in several pieces. */
    @ParameterizedTest
    @ValueSource(ints = {1, 100, 10_000})
    void findsTheRestAfterCharactersOfSeveralBytes(int repeats) throws IOException {
        String message = ADD.replace("me", "ü€😀".repeat(repeats));

        assertThat(parse(message + ",").rest()).isEqualTo(",");
    }

    @Test
    void acceptsAByteOrderMark() throws IOException {
        ParsedLine line = parse("\ufeff" + ADD);

        assertThat(line.value()).hasToString(ADD);
        assertThat(line.hasTextAfterMessage()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE"})
    void rejectsOtherEncodings(String charset) {
        assertThatThrownBy(() -> parse(ADD, Charset.forName(charset))).isInstanceOf(JacksonException.class);
    }

    @Test
    void aBlankLineHasNoValue() throws IOException {
        assertThat(parse(" ").value().isMissingNode()).isTrue();
    }

    private static ParsedLine parse(String line) throws IOException {
        return parse(line, StandardCharsets.UTF_8);
    }

    /** Parses the line from the middle of a buffer. */
    private static ParsedLine parse(String line, Charset charset) throws IOException {
        int before = (ADD + "\n").getBytes(charset).length;
        byte[] buffer = (ADD + "\n" + line + "\n" + ADD).getBytes(charset);
        return ParsedLine.of(buffer, before, line.getBytes(charset).length);
    }
}
