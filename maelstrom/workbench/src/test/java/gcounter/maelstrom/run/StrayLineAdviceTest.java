package gcounter.maelstrom.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import gcounter.maelstrom.cluster.process.NodeEvent;
import gcounter.services.message.MessageParser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the advice on a line of stdout that is not a message. */
class StrayLineAdviceTest {
    private static final String MESSAGE = "{\"src\":\"n0\",\"dest\":\"n1\",\"body\":{}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                      | false | or under a lock
            ' '                     | false | or under a lock
            MESSAGEMESSAGE          | true  | or under a lock
            MESSAGE{"src":          | true  | or under a lock
            MESSAGE}                | true  | and so does --checks maelstrom
            {"dest":"n1","body":{}} | false | as the src of each message
            {"src":"n0","de         | false | with src, dest and body
            ' {}'                   | false | so log to stderr
            {"msg":"body: ok"}      | false | so log to stderr
            {"got":MESSAGE}         | false | so log to stderr
            {n0 map[n1:3]}          | false | so log to stderr
            {"body":{}}             | false | with src, dest and body
            got MESSAGE             | false | so log to stderr
            {                       | false | with src, dest and body
            { src: n0, dest: c1 }   | false | with src, dest and body
            {MESSAGE}               | false | with src, dest and body
            {n0 c1 [123 34]}        | false | so log to stderr
            [1, 2]                  | false | so log to stderr
            """)
    void theAdviceFitsTheLine(String pattern, boolean isTolerated, String advice) {
        String line = pattern.replace("MESSAGE", MESSAGE);
        byte[] bytes = line.getBytes(UTF_8);
        String reason = catchThrowable(() -> new MessageParser("n0").parse(bytes, 0, bytes.length)).getMessage();

        assertThat(MessageRouter.describe(new NodeEvent.Unparsable(0, 0, line, reason, isTolerated))).endsWith(advice);
    }
}
