package gcounter.maelstrom.cluster.net;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.message.Message;
import gcounter.services.message.Staleness;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

class RewindTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            806                       | 792                       | 14
            806                       | ``                        | 806
            {"n0": 5, "id": 1}        | {"n0": 3, "id": 9}        | 2
            [4, 2, 3]                 | [4]                       | 5
            {"owner": "a", "sum": 7}  | {"owner": "a", "sum": 6}  | 1
            "7 in words"              | "6 in words"              | Infinity
            """)
    void evenALogWithoutAJournalKeepsHowFarAValueFell(String seen, String value, double amount) throws IOException {
        Staleness mark = new Staleness(JSON.readTree("1"), JSON.readTree(value), null, JSON.readTree(seen));
        MessageLog log = MessageLog.off();
        log.received(0, 17, new Message("seq-kv", "n1", "read_ok", new byte[0]).markedStale(mark));
        assertThat(log.rewinds()).containsExactly(new Rewind("n1", mark.key(), 17, amount));
    }
}
