package gcounter.maelstrom.cluster.net;

import gcounter.services.message.Message;
import gcounter.services.message.Staleness;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * An answer of seq-kv that was older than one that the same node had got before. Sequential consistency forbids it, but
 * Maelstrom's ring of states gives it to a node that has fallen behind.
 *
 * @param time   when it arrived, in nanoseconds on the conductor's clock
 * @param amount by how much the numbers in the key's value fell; infinite if something other than a number changed
 */
public record Rewind(String node, JsonNode key, long time, double amount) {
    static Rewind of(Message answer, long now) {
        Staleness mark = answer.staleness();
        return new Rewind(answer.dest(), mark.key(), now, fall(mark.seen(), mark.value()));
    }

    private static double fall(JsonNode from, JsonNode to) {
        if (from.isObject()) {
            return from.propertyStream().mapToDouble(field -> fall(field.getValue(), to.path(field.getKey()))).sum();
        }
        if (from.isArray()) {
            return IntStream.range(0, from.size()).mapToDouble(i -> fall(from.get(i), to.path(i))).sum();
        }
        if (from.isNumber()) {
            return Math.max(0, from.asDouble(Double.POSITIVE_INFINITY) - to.asDouble(0));
        }
        return from.equals(to) ? 0 : Double.POSITIVE_INFINITY;
    }
}
