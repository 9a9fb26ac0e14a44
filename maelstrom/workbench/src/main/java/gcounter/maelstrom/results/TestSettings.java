package gcounter.maelstrom.results;

import com.fasterxml.jackson.annotation.JsonInclude;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.cluster.net.Latency;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options of a test, by the names of their flags.
 *
 * @param workload        {@code g-counter}, or {@code load} if it was read from a load's results
 * @param bin             the node's program, by its canonical path
 * @param arguments       the program's arguments
 * @param nodes           the nodes' names
 * @param rate            operations per second over the whole cluster
 * @param concurrency     the number of clients
 * @param timeLimit       in seconds; a whole number, unless it was read from a load's results
 * @param latency         the mean latency of a message, in milliseconds
 * @param latencyDist     {@code constant}, {@code uniform} or {@code exponential}
 * @param nemesis         the kinds of fault
 * @param nemesisInterval the mean duration of a fault, and of the gap until the next, in seconds
 * @param loss            the fraction of messages that the loss fault drops
 * @param duplicate       the fraction of messages that the duplicate fault delivers twice
 * @param deltas          {@code small} or {@code large}
 * @param checks          {@code all} or {@code maelstrom}
 * @param checkFresh      whether a read has to include every add that any node had acknowledged before it began
 * @param availability    the fraction of operations that has to succeed, or null
 * @param recoveryTime    in seconds
 * @param warmUp          in seconds
 * @param kv              where the services ran: {@code memory}, or {@code etcd=} with the members' addresses
 * @param seed            the value of {@code --seed} that repeats the test's random choices
 */
public record TestSettings(
        String workload,
        String bin,
        List<String> arguments,
        List<String> nodes,
        double rate,
        int concurrency,
        Number timeLimit,
        long latency,
        Latency.Shape latencyDist,
        List<FaultKind> nemesis,
        double nemesisInterval,
        double loss,
        double duplicate,
        String deltas,
        String checks,
        boolean checkFresh,
        @JsonInclude(JsonInclude.Include.ALWAYS) Double availability,
        double recoveryTime,
        double warmUp,
        String kv,
        long seed) {

    public TestSettings {
        bin = Objects.requireNonNullElse(bin, "");
        arguments = Objects.requireNonNullElse(arguments, List.of());
    }

    /** The file name of the node's program, and its arguments. */
    public String program() {
        String name = bin.substring(bin.lastIndexOf('/') + 1);
        return Stream.concat(Stream.of(name), arguments.stream()).collect(Collectors.joining(" "));
    }
}
