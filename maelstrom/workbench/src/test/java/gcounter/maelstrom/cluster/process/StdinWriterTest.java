package gcounter.maelstrom.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import gcounter.testkit.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StdinWriterTest {
    @Test
    void everythingArrivesInOrderAndTheStreamIsClosed() throws Exception {
        PipedInputStream in = new PipedInputStream(100);
        StdinWriter writer = new StdinWriter(new PipedOutputStream(in));
        Thread thread = new Thread(writer);
        thread.start();
        Thread feeder = new Thread(() -> {
            for (int i = 0; i < 10_000; i++) {
                writer.current().number(i).text("\n");
                writer.flush();
            }
            awaitHandOver(writer);
            writer.close();
        });
        feeder.start();
        String read = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        StringBuilder expected = new StringBuilder();
        for (int i = 0; i < 10_000; i++) {
            expected.append(i).append('\n');
        }
        assertThat(read).isEqualTo(expected.toString());
        Await.end(thread);
        Await.end(feeder);
    }

    @Test
    void aNodeThatDoesNotReadHoldsUpNobody() throws Exception {
        CountDownLatch stuck = new CountDownLatch(1);
        CountDownLatch over = new CountDownLatch(1);
        StdinWriter writer = new StdinWriter(new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                stuck.countDown();
                Uninterruptibles.awaitUninterruptibly(over);
            }
        });
        Thread thread = new Thread(writer);
        thread.start();
        writer.current().text("x");
        writer.flush();
        assertThat(stuck.await(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS)).as("a blocked write").isTrue();
        for (int i = 0; i < 100_000; i++) {
            writer.current().text("0123456789");
            writer.flush();
        }
        assertThat(writer.current().length()).isGreaterThan(500_000);
        writer.close();
        over.countDown();
        Await.end(thread);
    }

    @Test
    void discardsWritesToANodeThatHasExited() throws Exception {
        OutputStream broken = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("Broken pipe");
            }
        };
        StdinWriter writer = new StdinWriter(broken);
        Thread thread = new Thread(writer);
        thread.start();
        for (int i = 0; i < 100; i++) { // more buffers than the writer's queue holds
            writer.current().text("x");
            awaitHandOver(writer);
        }
        writer.close();
        Await.end(thread);
    }

    /** Flushes until the writer has taken the current buffer. */
    private static void awaitHandOver(StdinWriter writer) {
        Await.value("an empty buffer", () -> {
            writer.flush();
            return writer.current().length();
        }, length -> length == 0);
    }
}
