package gcounter.bench.wholenode;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.options.TimeValue;

class ForkLatenciesTest {
    private final ForkLatencies latencies = new ForkLatencies();

    private double median(int node, IterationType type, long... nanos) {
        return latencies.add(node, new IterationParams(type, 1, TimeValue.NONE, 1), nanos).getPercentile(50);
    }

    @Test
    void theMedianIsThatOfAllMeasuredSamplesOfOneNode() {
        median(0, IterationType.WARMUP, 900_000, 900_000, 900_000);
        median(0, IterationType.MEASUREMENT, 1000, 2000, 3000, 4000);

        assertThat(median(1, IterationType.MEASUREMENT, 70_000)).isEqualTo(70);
        assertThat(median(0, IterationType.MEASUREMENT, 800_000)).isEqualTo(3);
    }
}
