package gcounter.bench.addpath;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import org.junit.jupiter.api.Test;

class DelayBenchmarkTest {
    private static final class LeakyPath implements AddPath {
        @Override
        public void put(int handler, Client client, long messageId, long delta, int burst) {
            // It loses every add.
        }

        @Override
        public long drain(Lane.Sink sink) {
            return 0;
        }
    }

    @Test
    void failsIfThePathLosesTheMeasuredAdd() {
        DelayBenchmark benchmark = new DelayBenchmark();
        benchmark.path = "leaky";
        benchmark.startThreadsOn(new LeakyPath());

        Thread.currentThread().interrupt(); // ends each sleep at once
        try {
            assertThatIllegalStateException().isThrownBy(benchmark::add)
                    .withMessageStartingWith("the path leaky has lost an add");
        } finally {
            Thread.interrupted();
        }
        assertThatIllegalStateException().isThrownBy(benchmark::endThreads).withMessageContaining("have added 1,");
    }
}
