package gcounter.node.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class StreamOutboxTest {
    private final CountingStream stream = new CountingStream();
    private final Outbox outbox = new StreamOutbox(stream);

    @Test
    void encodesEveryKindOfMessage() throws IOException {
        outbox.identify("n\"0");
        Client client = new Client("c\u00fc\\1");
        outbox.initOk(client, 1);
        outbox.addOk(client, Long.MAX_VALUE);
        outbox.readOk(client, -3, 0);
        outbox.error(client, 4, 12, "no \"good\"\n");
        outbox.identify("other");
        outbox.error(client, 5, 11, "");
        outbox.send("seq-kv", "{\"type\":\"read\",\"key\":\"k\"}");
        outbox.flush();

        JsonNode[] messages = messages();
        assertThat(messages).hasSize(6);
        for (int i = 0; i < 5; i++) {
            assertThat(messages[i].get("dest").stringValue()).isEqualTo("c\u00fc\\1");
            assertThat(messages[i].get("src").stringValue()).isEqualTo(i == 4 ? "other" : "n\"0");
        }
        assertThat(messages[0].get("body").toString()).isEqualTo("{\"in_reply_to\":1,\"type\":\"init_ok\"}");
        assertThat(messages[1].get("body").toString())
                .isEqualTo("{\"in_reply_to\":9223372036854775807,\"type\":\"add_ok\"}");
        assertThat(messages[2].get("body").toString())
                .isEqualTo("{\"in_reply_to\":-3,\"type\":\"read_ok\",\"value\":0}");
        assertThat(messages[3].get("body").get("text").stringValue()).isEqualTo("no \"good\"\n");
        assertThat(messages[3].get("body").get("code").intValue()).isEqualTo(12);
        assertThat(messages[5].toString())
                .isEqualTo("{\"src\":\"other\",\"dest\":\"seq-kv\",\"body\":{\"type\":\"read\",\"key\":\"k\"}}");
    }

    @Test
    void writesAllMessagesOfATurnAtOnce() throws IOException {
        outbox.identify("n0");
        Client client = new Client("c1");
        for (int i = 0; i < 700; i++) {
            outbox.readOk(client, i, i);
        }
        assertThat(stream.writes).isZero();
        outbox.flush();
        assertThat(stream.writes).isEqualTo(1);
        assertThat(messages()).hasSize(700);
        outbox.flush();
        assertThat(stream.writes).isEqualTo(1);
    }

    @Test
    void writesNoMoreAtOnceThanAPipeHolds() throws IOException {
        outbox.identify("n0");
        Client client = new Client("c1");
        for (int i = 0; i < 100_000; i++) {
            outbox.error(client, i, 0, "a text of some length, so that this comes to more than ten mebibytes in all");
            assertThat(stream.largest).isLessThanOrEqualTo(1 << 16);
        }
        assertThat(stream.writes).isBetween(160, 320);
        outbox.flush();
        assertThat(messages()).hasSize(100_000);
    }

    /** Each refusal names the node. A new header or encoder would show as an allocation. */
    @Test
    void keepsItsEncoderWhileTheNameStaysTheSame() throws IOException {
        Outbox flooded = new StreamOutbox(OutputStream.nullOutputStream());
        Client client = new Client("c1");
        int turns = 1_000;
        identifyAndFlood(flooded, client);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < turns; i++) {
            identifyAndFlood(flooded, client);
        }
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(bytes / turns).as("bytes for a turn").isLessThan(32);
    }

    private static void identifyAndFlood(Outbox flooded, Client client) throws IOException {
        flooded.identify("n0");
        for (int id = 0; id < 100; id++) {
            flooded.addOk(client, id);
        }
        flooded.flush();
    }

    @Test
    void reportsAFailedEarlyWriteAtTheNextFlush() {
        Outbox broken = new StreamOutbox(new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("nobody reads");
            }
        });
        broken.send("n1", '"' + "x".repeat(1 << 20) + '"');
        broken.send("n1", '"' + "x".repeat(1 << 20) + '"');
        assertThatThrownBy(broken::flush).isInstanceOf(IOException.class).hasMessage("nobody reads");
    }

    /** After a failed write, a later one that succeeds must not count the lost replies either. */
    @Test
    void countsNoReplyAsWrittenFromTheFirstFailureOn() throws IOException {
        AtomicBoolean isBroken = new AtomicBoolean();
        StreamOutbox flaky = new StreamOutbox(new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                if (isBroken.getAndSet(false)) {
                    throw new IOException("nobody reads");
                }
            }
        });
        flaky.addOk(new Client("c1"), 1);
        assertThat(flaky.repliesWritten()).isZero();
        flaky.flush();
        isBroken.set(true);
        for (int id = 2; id <= 3; id++) {
            flaky.addOk(new Client("c1"), id);
            assertThatThrownBy(flaky::flush).hasMessage("nobody reads");
            assertThat(flaky.repliesWritten()).isEqualTo(1);
        }
    }

    private JsonNode[] messages() throws IOException {
        String[] lines = stream.toString(StandardCharsets.UTF_8).split("\n");
        JsonNode[] messages = new JsonNode[lines.length];
        for (int i = 0; i < lines.length; i++) {
            messages[i] = new ObjectMapper().readTree(lines[i]);
        }
        return messages;
    }

    private static final class CountingStream extends ByteArrayOutputStream {
        int writes;
        int largest;

        @Override
        public synchronized void write(byte[] b, int offset, int length) {
            writes++;
            largest = Math.max(largest, length);
            super.write(b, offset, length);
        }
    }
}
