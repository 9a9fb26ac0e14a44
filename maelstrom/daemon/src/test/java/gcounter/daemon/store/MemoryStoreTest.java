package gcounter.daemon.store;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.message.Message;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryStoreTest {
    private final MemoryStore store = new MemoryStore(Duration.ofHours(1), 1000);

    private String ask(String body) {
        List<String> answers = new ArrayList<>();
        store.submit(new Message("n0", "seq-kv", "", body.getBytes(StandardCharsets.UTF_8)));
        store.drain(message -> answers.add(message.text()));
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    @Test
    void hasNoRoomOnceKeysFillTheirShare() {
        for (int i = 0; i < 4; i++) {
            assertThat(store.hasRoomForKeys()).isTrue();
            assertThat(ask("{\"type\":\"cas\",\"key\":\"a\",\"from\":0,\"to\":0,\"create_if_not_exists\":true,"
                    + "\"keys\":{\"k" + i + "\":0}}")).contains("cas_ok");
        }
        assertThat(store.hasRoomForKeys()).isFalse();
    }

    @Test
    void listsWhatWasWrittenAndNotWhatWasOnlyRead() {
        ask("{\"type\":\"read\",\"key\":\"a\",\"msg_id\":1}");
        ask("{\"type\":\"cas\",\"key\":\"b\",\"to\":{\"total\":1},\"create_if_not_exists\":true,\"msg_id\":2}");
        ask("{\"type\":\"write\",\"key\":\"c\",\"value\":2,\"msg_id\":3}");
        assertThat(ask("{\"type\":\"read_all\",\"msg_id\":4}")).isEqualTo(
                "{\"type\":\"read_all_ok\",\"value\":{\"b\":{\"total\":1},\"c\":2},\"in_reply_to\":4}");
    }
}
