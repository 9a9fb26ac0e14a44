package gcounter.node.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import gcounter.testkit.Await;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StdinTest {
    @Test
    void peeksAtALineThatArrivesInParts() throws IOException {
        Stdin stdin = arriving("on", "e\ntw", "o\n");
        assertThat(stdin.peek()).asString(UTF_8).isEqualTo("one\ntw");
        assertThat(stdin.readAllBytes()).asString(UTF_8).isEqualTo("one\ntwo\n");
    }

    @Test
    void peeksAtTheStartOfALongLine() throws IOException {
        String line = "x".repeat(20_000) + "\n";
        Stdin stdin = arriving(line);
        assertThat(stdin.peek()).hasSize(8_192);
        assertThat(stdin.readAllBytes()).asString(UTF_8).isEqualTo(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "half a line"})
    void endsAtTheFirstCtrlD(String typed) throws IOException {
        Stdin stdin = new Stdin(new Terminal(typed));
        assertThat(stdin.peek()).asString(UTF_8).isEqualTo(typed);
        assertThat(stdin.readAllBytes()).asString(UTF_8).isEqualTo(typed);
    }

    @Test
    void finishesTheReadUnderWayAndRejectsTheNext() throws Exception {
        PipedOutputStream client = new PipedOutputStream();
        Stdin stdin = new Stdin(new PipedInputStream(client));
        FutureTask<Integer> read = new FutureTask<>(stdin::read);
        new Thread(read).start();
        Await.until("a read", stdin::isReading, () -> "none has started");
        stdin.close();
        client.write(new byte[] {7, 8});
        client.flush();
        assertThat(read.get()).isEqualTo(7);
        assertThat(stdin.isReading()).isFalse();
        assertThatIOException().isThrownBy(stdin::read);
    }

    /** Each read returns one part at most. */
    private static Stdin arriving(String... parts) {
        Stream<InputStream> streams = Stream.of(parts).map(part -> new ByteArrayInputStream(part.getBytes(UTF_8)));
        return new Stdin(new SequenceInputStream(Collections.enumeration(streams.toList())));
    }

    /** Reports its end once. A real terminal would let the next read wait. */
    private static final class Terminal extends ByteArrayInputStream {
        private boolean ended;

        Terminal(String typed) {
            super(typed.getBytes(UTF_8));
        }

        @Override
        public synchronized int read(byte[] bytes, int offset, int length) {
            assertThat(ended).as("a read after Ctrl-D").isFalse();
            int read = super.read(bytes, offset, length);
            ended = read < 0;
            return read;
        }
    }
}
