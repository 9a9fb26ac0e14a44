package gcounter.bench.sweep;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster under test, which the sweep asks for more and more.
 *
 * @param bin           the node's program, by its canonical path
 * @param name          the program's name for people
 * @param arguments     the node's arguments
 * @param argumentsName their name for people; empty when there is only one set of them
 * @param nodes         how many nodes
 * @param latency       the network's mean latency in milliseconds
 * @param concurrency   how many clients, as the test's flag has it
 * @param variant       what is changed about the program
 */
@JsonIncludeProperties({"bin", "arguments", "node-count", "latency", "concurrency", "variant"})
public record Setup(@JsonSerialize(using = ToStringSerializer.class) Path bin, String name, List<String> arguments,
                    String argumentsName, @JsonProperty("node-count") int nodes, long latency, String concurrency,
                    @JsonUnwrapped Variant variant) {
    /** The same with another program. */
    Setup with(Path program) {
        return new Setup(program, name, arguments, argumentsName, nodes, latency, concurrency, variant);
    }

    /** What sets it apart from others. */
    String label(List<Setup> all) {
        String label = Stream.of(part(all, Setup::name, name), argumentsName, variant.name(),
                part(all, Setup::nodes, nodes + (nodes == 1 ? " node" : " nodes")),
                part(all, Setup::latency, latency + " ms latency"),
                part(all, Setup::concurrency, concurrency + " clients"))
                .filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
        return label.isEmpty() ? name : label;
    }

    /**
     * Without the variant where there is none: the directory of a sweep without a name is found by a hash of this, also
     * by later versions.
     */
    @Override
    public String toString() {
        return "Setup[bin=" + bin + ", name=" + name + ", arguments=" + arguments + ", argumentsName=" + argumentsName
                + ", nodes=" + nodes + ", latency=" + latency + ", concurrency=" + concurrency
                + (variant.equals(Variant.NONE) ? "" : ", variant=" + variant) + "]";
    }

    private static String part(List<Setup> all, Function<Setup, Object> property, String text) {
        return all.stream().map(property).distinct().count() > 1 ? text : "";
    }
}
