package gcounter.maelstrom.cluster.net;

import java.util.random.RandomGenerator;

/**
 * The latency distribution of messages between nodes and services. Immutable.
 *
 * @param mean  the mean in milliseconds, before each latency is rounded down; zero or more
 */
public record Latency(Shape shape, long mean) {
    /** The distributions that Maelstrom offers. */
    public enum Shape {
        /** Always the mean. */
        constant,
        /** Every whole number of milliseconds below twice the mean is equally likely. */
        uniform,
        /** Many short latencies, and a few very long ones. */
        exponential
    }

    /** A latency in whole milliseconds. */
    public long millis(RandomGenerator random) {
        return switch (shape) {
            case constant -> mean;
            case uniform -> mean == 0 ? 0 : random.nextLong(2 * mean);
            case exponential -> (long) (mean * random.nextExponential());
        };
    }
}
