package gcounter.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParsedLineTest {
    private static final String ADD = "{\"src\":\"me\",\"body\":{\"type\":\"add\",\"delta\":1,\"msg_id\":1}}";

    @ParameterizedTest
    @ValueSource(strings = {"", " ", ",", ";", "\r", "\\n", "\0", "\u001e", "{}", "] ["})
    void findsASecondMessageAfterAnySeparator(String separator) throws IOException {
        assertThat(parse(ADD + separator + ADD).hasSecondMessage()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ \"body\" : { \"type\" : \"read\" }, \"src\" : \"me\" }", "{\"body\":{\"type\":\"ad"})
    void findsASecondMessageThatHasSpacesOrIsCutOff(String second) throws IOException {
        assertThat(parse(ADD + second).hasSecondMessage()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\r", ",", "}", "\0", " 7", " \"body\"", "{}", " {\"note\":1}", " // the {body}"})
    void otherTextIsNoMessage(String rest) throws IOException {
        ParsedLine line = parse(ADD + rest);

        assertThat(line.value()).hasToString(ADD);
        assertThat(line.rest()).isEqualTo(rest);
        assertThat(line.hasSecondMessage()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"     1\t", "1799000000.25 ", "[7] ", "\"sent\" ", "{\"time\":7} "})
    void aMessageAfterAnotherValueIsNoSecondOne(String prefix) throws IOException {
        assertThat(parse(prefix + ADD).hasSecondMessage()).isFalse();
    }

    @Test
    void aMessageInsideTheFirstIsNoSecondOne() throws IOException {
        assertThat(parse(ADD.replace("\"src\"", "\"cause\":" + ADD + ",\"src\"")).hasSecondMessage()).isFalse();
    }

    /** Jackson reads a long line in several pieces. */
    @ParameterizedTest
    @ValueSource(ints = {1, 100, 10_000})
    void findsTheRestAfterCharactersOfSeveralBytes(int repeats) throws IOException {
        String message = ADD.replace("me", "ü€😀".repeat(repeats));

        assertThat(parse(message + ",").rest()).isEqualTo(",");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16BE"})
    void acceptsAByteOrderMark(String charset) throws IOException {
        String nameOfValidUtf8 = "\ue282\uace2\u82ac".repeat(100); // in UTF-16, its bytes spell euro signs in UTF-8
        ParsedLine line = parse("\ufeff" + ADD.replace("me", nameOfValidUtf8), Charset.forName(charset));

        assertThat(line.value().path("src").asString()).isEqualTo(nameOfValidUtf8);
        assertThat(line.hasSecondMessage()).isFalse();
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
