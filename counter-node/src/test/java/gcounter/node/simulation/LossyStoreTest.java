package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

/**
 * The latencies and messages that a lossy store costs. The figures are exact, because clock and seeds are fixed.
 *
 * <p>The node guarantees that 99 % of the adds take less than 70 ms. The tests demand 55 ms, because their clock is
 * simulated. That leaves 15 ms for real processes to wait for a processor.
 */
class LossyStoreTest {
    private static final int SEEDS = 20;
    private static final ToLongFunction<Random> TWO_MILLIS = LoneNode.exponential(2);

    @Test
    void acknowledges99PercentIn55MillisWithATenthOfTheMessagesLost() {
        Tail tail = Tail.measure(SEEDS, 0.1, TWO_MILLIS, TWO_MILLIS);
        assertThat(tail.millis(0.99)).isLessThan(55);
        assertThat(tail.messagesPerAdd()).as("2.04 with mean and variation").isLessThan(2.04 * 1.1);
    }

    @Test
    void acknowledges99PercentIn55MillisUnderConstantLatencies() {
        ToLongFunction<Random> latency = LoneNode.constant(2);
        Tail tail = Tail.measure(SEEDS, 0.1, latency, latency);
        assertThat(tail.millis(0.99)).isLessThan(55);
        assertThat(tail.messagesPerAdd()).as("2.08 with mean and variation").isLessThan(2.08 * 1.1);
    }

    @Test
    void acknowledges99PercentIn80MillisAfterASlowStartAndWithStalls() {
        Tail tail = Tail.measure(SEEDS, 0.1, LoneNode.constant(75), Tail.stalling(TWO_MILLIS));
        assertThat(tail.millis(0.99)).isLessThan(80);
    }

    @Test
    void repeatsHardlyAnyCallWithoutLoss() {
        for (double millis : new double[] {0, 2, 50}) {
            ToLongFunction<Random> latency = LoneNode.constant(millis);
            assertThat(Tail.measure(1, 0, latency, latency).resent).isZero();
        }
        Tail tail = Tail.measure(SEEDS, 0, TWO_MILLIS, TWO_MILLIS);
        assertThat(tail.resent).isLessThan(tail.sent / 1_000);
    }

    @Test
    void adaptsWithinTenCallsToASlowerStore() {
        LoneNode lone = new LoneNode(1, NodeRig.DURABLE, 1 << 20);
        lone.latency = LoneNode.constant(1);
        lone.start();
        lone.add(10_000, Tail.APART);
        lone.latency = LoneNode.constant(100);
        lone.add(10_000, Tail.APART);
        assertThat(lone.node.flusher().stats().resent()).isLessThan(10);
    }
}
