package gcounter.maelstrom.cluster.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.BadJson;
import gcounter.testkit.Thorough;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StdoutReaderTest {
    private final Inbox inbox = new Inbox();
    private boolean isTolerant;

    private static String line(int i, int padding) {
        return "{\"src\":\"n1\",\"dest\":\"n2\",\"body\":{\"i\":" + i + ",\"p\":\"" + "x".repeat(padding)
                + "\"}}";
    }

    private List<String> read(InputStream in) {
        new StdoutReader(0, 0, "n1", in, inbox, isTolerant).run();
        List<String> read = new ArrayList<>();
        inbox.drain(event -> {
            if (event instanceof NodeEvent.Sent sent) {
                sent.messages().forEach(message -> read.add(message.text()));
            } else if (event instanceof NodeEvent.Unparsable unparsable) {
                read.add("garbage " + unparsable.line());
            }
        });
        return read;
    }

    /** Returns its bytes in chunks of random length. */
    private static InputStream dripping(String text) {
        Random random = new Random(1);
        return new ByteArrayInputStream(text.getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                return super.read(bytes, offset, Math.min(length, 1 + random.nextInt(100)));
            }
        };
    }

    @Test
    void linesAreFramedHoweverTheyArrive() {
        StringBuilder text = new StringBuilder();
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            String line = line(i, i);
            text.append(line).append('\n');
            expected.add(line.substring(line.indexOf("{\"i\""), line.length() - 1));
        }
        assertThat(read(dripping(text.toString()))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "{\"id\":1,\"src\":\"n1\",\"dest\":\"c1\",\"body\":{\"type\":\"read_ok\",\"in_reply_to\":1,\"value\":2}}",
        "{\"src\":\"n1\",\"dest\":\"c1\",\"body\":{\"type\":\"error\",\"msg_id\":1,\"code\":11,\"text\":\"no\"}}"})
    void anyFieldMayHaveAnyValue(String message) {
        for (String line : BadJson.all(message)) {
            for (boolean tolerates : List.of(false, true)) {
                isTolerant = tolerates;
                assertThat(read(dripping(line + "\n" + line(1, 0) + "\n"))).as(line).hasSize(2)
                        .endsWith("{\"i\":1,\"p\":\"\"}");
            }
        }
    }

    @Test
    void reportsGarbageAndKeepsReading() {
        assertThat(read(dripping(line(1, 0) + "\nhello\n\n" + line(2, 0) + "\r\n")))
                .containsExactly("{\"i\":1,\"p\":\"\"}", "garbage hello", "garbage ", "{\"i\":2,\"p\":\"\"}");
    }

    /** The lines are in Latin-1. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ,"body":{"a":1}}}        | {"a":1}
            `,"body":{"a":1}}\0`     | {"a":1}
            ,"body":{"a":1}} {}      | {"a":1}
            ,"body":{"a":1}},        | {"a":1}
            ,"body":{"a":"é"}}       | {"a":"\uFFFD"}
            ,"body":{"a":"\t"}}      | {"a":"\\t"}
            ,"body":[]}              | {}
            ,"body":null}            | {}
            }                        | {}
            ,"body":{"a":1,}}        | garbage
            ,"body":7}               | garbage
            ,"body":{},"time":1}     | garbage
            ,"src":1,"src":"n1"}     | {}
            """)
    void onlyATolerantReaderTakesWhatMaelstromTakes(String end, String body) {
        byte[] line = ("{\"src\":\"n1\",\"dest\":\"n2\"" + end + "\n").getBytes(StandardCharsets.ISO_8859_1);

        assertThat(read(new ByteArrayInputStream(line))).singleElement().asString().startsWith("garbage");
        isTolerant = true;
        assertThat(read(new ByteArrayInputStream(line))).singleElement().asString().startsWith(body);
    }

    @Test
    void aTolerantReaderTakesEachEndOfALineHoweverItArrives() {
        isTolerant = true;
        String lines = line(1, 0) + "\r" + line(1, 0) + "\r\n" + line(1, 0) + "\n";

        assertThat(read(dripping(lines.repeat(200)))).hasSize(600).containsOnly("{\"i\":1,\"p\":\"\"}");
    }

    @Test
    void aLastLineWithoutAnEndCountsToo() {
        assertThat(read(dripping(line(1, 0)))).containsExactly("{\"i\":1,\"p\":\"\"}");
    }

    @Test
    void aLongLineIsReadWhole() {
        assertThat(read(new ByteArrayInputStream((line(1, 3_000_000) + "\n").getBytes(UTF_8))))
                .singleElement().satisfies(body -> assertThat(body).hasSize(3_000_000 + 14));
    }

    @Test
    @Thorough
    void aLineWithoutEndIsGarbageAndDoesNotEatTheMemory() {
        byte[] chunk = "y".repeat(1 << 16).getBytes(UTF_8);
        byte[] last = ("\n" + line(7, 0) + "\n").getBytes(UTF_8);
        InputStream endless = new InputStream() {
            private long left = StdoutReader.LONGEST_LINE + 5_000_000L;

            @Override
            public int read() {
                throw new UnsupportedOperationException();
            }

            @Override
            public int read(byte[] bytes, int offset, int length) {
                if (left < 0) {
                    return -1;
                }
                boolean end = left == 0;
                byte[] source = end ? last : chunk;
                int count = end ? last.length : (int) Math.min(left, Math.min(length, chunk.length));
                System.arraycopy(source, 0, bytes, offset, count);
                left = end ? -1 : left - count;
                return count;
            }
        };
        List<String> read = read(endless);
        assertThat(read).hasSize(2);
        assertThat(read.get(0)).startsWith("garbage yyy").hasSizeLessThan(300);
        assertThat(read.get(1)).isEqualTo("{\"i\":7,\"p\":\"\"}");
    }
}
