package gcounter.node.handler;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.FakeClock;
import gcounter.node.NodeRig;
import gcounter.node.flusher.DutyCycle;
import gcounter.node.flusher.DutyCycle.Turns;
import gcounter.node.intake.IdleStrategy;
import gcounter.node.wire.ByteBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How the handler of stdin waits for input, and when it runs the flusher. */
class StdinHandlerTest {
    private final Stream in = new Stream();
    private long now;

    @Test
    void neverPollsWhenItParks() throws IOException {
        for (int i = 0; i < 100; i++) {
            handler(IdleStrategy.park).await(in);
        }
        assertThat(in.looks).isZero();
    }

    @ParameterizedTest
    @EnumSource(value = IdleStrategy.class, names = "park", mode = EnumSource.Mode.EXCLUDE)
    void returnsAsSoonAsThereIsInput(IdleStrategy strategy) throws IOException {
        in.arrivesAt = now + 500_000;
        handler(strategy).await(in);
        assertThat(now).isBetween(500_000L, 700_000L);
    }

    @ParameterizedTest
    @EnumSource(value = IdleStrategy.class)
    void endsItsPollWithoutInput(IdleStrategy strategy) throws IOException {
        handler(strategy).await(in);
        assertThat(now).isLessThan(TimeUnit.MILLISECONDS.toNanos(11));
    }

    /** Nothing runs the flusher's thread here, so only turns of the handler write replies. */
    @ParameterizedTest
    @CsvSource({"16383, true, 1", "16384, true, 0", "16383, false, 0", "16384, false, 0"})
    void leavesTheTurnToTheFlushersThreadAfterALargeRead(int secondRead, boolean combining, int replies)
            throws IOException {
        FakeClock clock = new FakeClock();
        NodeRig node = new NodeRig(clock, 1, NodeRig.DURABLE);
        Turns turns = combining ? Turns.combining : Turns.thread;
        DutyCycle dutyCycle = new DutyCycle(node.flusher(), node.intake(), turns, IdleStrategy.park, null, null);
        String request = NodeRig.line("c1", "{\"type\":\"read\",\"msg_id\":1}") + "\n";
        int firstRead = 8192;
        byte[] input = ByteBuilder.utf8(" ".repeat(firstRead + secondRead - request.length()) + request);
        new StdinHandler(new RequestHandler(node.submitter(0), null), dutyCycle, IdleStrategy.park, clock, null)
                .run(new ByteArrayInputStream(input));
        assertThat(node.takeOutput()).hasSize(replies);
        assertThat(node.turn()).hasSize(1 - replies);
    }

    private StdinHandler handler(IdleStrategy strategy) {
        return new StdinHandler(null, null, strategy, () -> now += 50_000, null);
    }

    /** Input that arrives at a given time of the test's clock. */
    private final class Stream extends InputStream {
        private long arrivesAt = Long.MAX_VALUE;
        private int looks;

        @Override
        public int available() {
            looks++;
            return now >= arrivesAt ? 1 : 0;
        }

        @Override
        public int read() {
            throw new AssertionError("polling must not take input");
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
            return read();
        }
    }
}
