package gcounter.maelstrom.cause.trace;

import com.google.common.primitives.Longs;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Finds the numbers in a JSON value whose format is unknown. Stateless. */
final class Fields {
    private static final Set<String> IDS = Set.of("msg_id", "in_reply_to");

    private Fields() {
    }

    /** The whole numbers by their paths, such as {@code /totals/n1}. The elements of an array are summed. */
    static Map<String, Long> of(JsonNode value) {
        Map<String, Long> numbers = new TreeMap<>();
        collect("", value, numbers);
        return numbers;
    }

    private static void collect(String path, JsonNode value, Map<String, Long> numbers) {
        if (value.isObject()) {
            for (var field : value.properties()) {
                if (!IDS.contains(field.getKey())) {
                    collect(path + "/" + field.getKey(), field.getValue(), numbers);
                }
            }
        } else if (value.isArray()) {
            value.forEach(element -> collect(path, element, numbers));
        } else if (value.canConvertToLong() || Longs.tryParse(value.asString()) != null) {
            numbers.merge(path, value.asLong(), Long::sum);
        }
    }
}
