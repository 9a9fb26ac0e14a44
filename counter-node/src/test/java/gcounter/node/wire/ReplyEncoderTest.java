package gcounter.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReplyEncoderTest {
    @Test
    void writesTheSameBytesInAFloodAsOneAtATime() throws IOException {
        for (int seed = 0; seed < 30; seed++) {
            assertThat(replies(seed, 1000)).as("seed %d", seed).isEqualTo(replies(seed, 1));
        }
    }

    private static byte[] replies(int seed, int perFlush) throws IOException {
        Random random = new Random(seed);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Outbox outbox = new StreamOutbox(out);
        for (int i = 0; i < 5000; i++) {
            if (i % 2500 == 0) {
                outbox.identify(name(random));
            }
            Client client = new Client(name(random));
            if (random.nextBoolean()) {
                outbox.addOk(client, number(random));
            } else {
                outbox.readOk(client, number(random), number(random));
            }
            if (i % perFlush == 0) {
                outbox.flush();
            }
        }
        outbox.flush();
        return out.toByteArray();
    }

    private static String name(Random random) {
        List<String> starts = List.of("c", "\"", "ü", "\n");
        return starts.get(random.nextInt(starts.size())) + "7".repeat(random.nextInt(24));
    }

    private static long number(Random random) {
        return random.nextLong() >> random.nextInt(Long.SIZE);
    }
}
