package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.flusher.DutyCycle.Turns;
import gcounter.node.intake.IdleStrategy;
import gcounter.testkit.Await;
import java.io.OutputStream;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends many batches with the handler and the flusher on real threads. Each request must be answered once, whichever
 * thread runs the turns.
 */
class DutyCycleStressTest {
    private static final int BATCHES = 20_000;

    private final AtomicLong replies = new AtomicLong();
    private final AtomicReference<String> failure = new AtomicReference<>();
    private final StringBuilder line = new StringBuilder();
    private volatile String claim;

    @ParameterizedTest
    @EnumSource
    void answersEveryRequestWhenHandlersRunTurns(IdleStrategy strategy) throws Exception {
        answersEveryRequest(strategy, true);
    }

    @ParameterizedTest
    @EnumSource
    void answersEveryRequestWhenTheFlushersThreadRunsAllTurns(IdleStrategy strategy) throws Exception {
        answersEveryRequest(strategy, false);
    }

    private void answersEveryRequest(IdleStrategy strategy, boolean combining) throws Exception {
        long interval = TimeUnit.MILLISECONDS.toNanos(5);
        FlusherSettings settings = FlusherSettings.DEFAULTS.withLimits(64, 1 << 17)
                .withSpreadingNanos(interval, interval);
        NodeRig node = new NodeRig(System::nanoTime, settings, new Counting());
        Turns turns = combining ? Turns.combining : Turns.thread;
        DutyCycle dutyCycle = new DutyCycle(node.flusher(), node.intake(), turns, strategy, null, failure::set);
        Thread thread = new Thread(dutyCycle, "flusher");
        thread.start();

        node.read(NodeRig.line("c0", "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}"));
        dutyCycle.serve();
        Await.value("the claim", () -> claim, Objects::nonNull);
        node.read(NodeRig.line("seq-kv", "{\"type\":\"cas_ok\",\"in_reply_to\":" + claim + "}"));
        dutyCycle.serve();
        Random random = new Random(2);
        long requests = 1;
        for (int i = 0; i < BATCHES; i++) {
            String[] batch = new String[1 + random.nextInt(8)];
            for (int n = 0; n < batch.length; n++) {
                batch[n] = NodeRig.line("c1", "{\"type\":\"read\",\"msg_id\":" + requests++ + "}");
            }
            node.read(batch);
            dutyCycle.serve();
            if (random.nextInt(200) == 0) {
                awaitReplies(requests);
                Thread.sleep(random.nextInt(3));
            }
        }
        awaitReplies(requests);
        dutyCycle.end(DutyCycle.End.FINISH);
        Await.end(thread);
        assertThat(replies.get()).isEqualTo(requests);
        assertThat(failure.get()).isNull();
    }

    /** A lost wake-up shows here, because the flusher's thread would then sleep until its next timer. */
    private void awaitReplies(long count) throws InterruptedException {
        Await.value(count + " replies", replies::get, seen -> seen >= count);
        assertThat(replies.get()).isEqualTo(count);
    }

    /** Counts replies to clients and keeps the id of the first call to seq-kv; used by whoever has the turn. */
    private final class Counting extends OutputStream {
        @Override
        public void write(int b) {
            if (b != '\n') {
                line.append((char) b);
                return;
            }
            if (line.indexOf("\"dest\":\"c") >= 0) {
                replies.incrementAndGet();
            } else if (claim == null && line.indexOf("\"type\":\"cas\"") >= 0) {
                claim = line.substring(line.indexOf("\"msg_id\":") + 9, line.length() - 2);
            }
            line.setLength(0);
        }
    }
}
