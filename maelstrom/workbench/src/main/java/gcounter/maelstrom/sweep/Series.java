package gcounter.maelstrom.sweep;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import gcounter.lab.experiment.Variant;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * One cluster that a sweep tests at each rate. Immutable.
 *
 * @param bin           the node's program, by its canonical path
 * @param name          the program's name in labels
 * @param arguments     the node's arguments
 * @param argumentsName their name in labels; empty when there is only one set of them
 * @param nodes         how many nodes
 * @param latency       the network's mean latency in milliseconds
 * @param concurrency   the value of the test's {@code --concurrency}
 * @param variant       the change to the program
 */
@JsonIncludeProperties({"bin", "arguments", "node-count", "latency", "concurrency", "variant"})
public record Series(@JsonSerialize(using = ToStringSerializer.class) Path bin, String name, List<String> arguments,
                    String argumentsName, @JsonProperty("node-count") int nodes, long latency, String concurrency,
                    @JsonUnwrapped Variant variant) {
    Series with(Path program) {
        return new Series(program, name, arguments, argumentsName, nodes, latency, concurrency, variant);
    }

    /**
     * Returns the series that this one is compared with, which differs from it in one thing only. That is the first of
     * its {@link #choices} that differs from the first series. The first series is its own reference.
     *
     * @param all every combination of the choices
     */
    Series reference(List<Series> all) {
        List<String> variants = all.stream().map(series -> series.variant.name()).distinct().toList();
        List<Object> usual = all.getFirst().choices();
        List<Object> wanted = new ArrayList<>(choices());
        int changed = Arrays.mismatch(wanted.toArray(), usual.toArray());
        if (changed < 0) {
            return this;
        }
        wanted.set(changed, changed > 0 ? usual.get(changed)
                : variants.get(Variant.referenceOf(variants.indexOf(variant.name()), variants)));
        return all.stream().filter(series -> series.choices().equals(wanted)).findFirst().orElse(all.getFirst());
    }

    private List<Object> choices() {
        return List.of(variant.name(), argumentsName, name, concurrency, latency, nodes);
    }

    /** Returns a name made of the choices in which the series differ. */
    public String label(List<Series> all) {
        String label = Stream.of(part(all, Series::name, name), argumentsName, variant.name(),
                part(all, Series::nodes, nodes + (nodes == 1 ? " node" : " nodes")),
                part(all, Series::latency, latency + " ms latency"),
                part(all, Series::concurrency, concurrency + " clients"))
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
        return label.isEmpty() ? name : label;
    }

    private static String part(List<Series> all, Function<Series, Object> property, String text) {
        return all.stream().map(property).distinct().count() > 1 ? text : "";
    }
}
