package gcounter.maelstrom.sweep;

import gcounter.lab.document.text.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One test of a sweep.
 *
 * @param place      its place among the tests, from 0 on
 * @param label      the label of its series
 * @param rate       the requested operations per second
 * @param repetition its round, from 1 on
 */
public record Point(int place, Series series, String label, double rate, int repetition) {
    String title() {
        return label + " at " + Numbers.format(rate) + "/s";
    }

    /** The name of its directory. */
    String id() {
        String slug = (label + "-" + figure(rate)).replaceAll("[^A-Za-z0-9.]+", "-");
        return String.format(Locale.ROOT, "%03d-%s-%d", place + 1, slug, repetition);
    }

    /**
     * The arguments of the command line that runs it.
     *
     * @param more the flags that all tests share
     */
    public List<String> arguments(List<String> more) {
        List<String> arguments = new ArrayList<>(List.of("test", "--bin", series.bin().toString(), "--node-count",
                Integer.toString(series.nodes()), "--latency", Long.toString(series.latency()), "--concurrency",
                series.concurrency(), "--rate", figure(rate)));
        arguments.addAll(series.variant().flags());
        arguments.addAll(more);
        arguments.add("--");
        arguments.addAll(series.arguments());
        return arguments;
    }

    static String figure(double number) {
        return new BigDecimal(Double.toString(number)).stripTrailingZeros().toPlainString();
    }
}
