package gcounter.services.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import gcounter.services.message.Message;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The services give Maelstrom's answers, byte for byte. */
class MaelstromAnswersTest {
    /** Draws only 0, so lww-kv asks its first replica, and seq-kv answers from its client's last state. */
    private static final RandomGenerator ZEROS = () -> 0;

    @ParameterizedTest
    @ValueSource(strings = {"lin-kv", "seq-kv", "lww-kv", "lin-tso"})
    void answersAsMaelstromDoes(String service) throws IOException {
        String rowsOf = service.equals("seq-kv") ? "lin-kv" : service;
        List<List<String>> rows = Resources.readLines(getClass().getResource("maelstrom-answers.txt"), UTF_8).stream()
                .filter(line -> line.startsWith(rowsOf)).map(Splitter.on(" | ")::splitToList).toList();
        MemoryServices services = new MemoryServices(ZEROS);

        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            Message answer = services.answer(new Message("n0", service, "", row.get(1).getBytes(UTF_8)));
            assertThat(answer.text()).as(row.get(1)).isEqualTo(row.get(2));
        });
    }
}
