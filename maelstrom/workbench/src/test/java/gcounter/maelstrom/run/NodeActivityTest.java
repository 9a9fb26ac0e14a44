package gcounter.maelstrom.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeActivityTest {
    private static Optional<String> flood(int messages, long seconds, int operations) {
        NodeActivity output = new NodeActivity(List.of("n0", "n1"));
        output.onSent(0, 1, 0);
        output.onSent(1, 1, 0);
        output.onSent(1, messages - 1, TimeUnit.SECONDS.toNanos(seconds));
        return output.floodSentence(operations);
    }

    @Test
    void namesTheNodeThatFloods() {
        assertThat(flood(900_000, 12, 6).orElseThrow())
                .startsWith("n1 flooded the network with 900,000 messages in 12.0 s, while clients sent 6 requests.");
    }

    @Test
    void aHighRateAndALongIdleTestAreNoFloods() {
        assertThat(flood(900_000, 12, 400_000)).isEmpty();
        assertThat(flood(900_000, 3600, 6)).isEmpty();
    }
}
