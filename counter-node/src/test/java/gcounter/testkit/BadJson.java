package gcounter.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.util.RawValue;

/** Damages a JSON object: cuts it short, or gives one of its fields or elements a value of another type or size. */
public final class BadJson {
    /** The deepest is within our limit of 1,000 levels, but beyond the 500 of {@code JsonNode.toString}. */
    private static final List<String> ODD_VALUES = List.of("null", "true", "{}", "{\"a\":null}", "[]", "[null]", "[{}]",
            "\"\"", "\"text\"", "\"NaN\"", "\"\\ud83d\\ude00\"", "-1", "1.5", "1e30", "-1e999", "4294967296",
            "9".repeat(20), "9".repeat(400), "[".repeat(600) + "]".repeat(600));

    private BadJson() {
    }

    /** Returns every cut, and every odd value in every place. */
    public static List<String> all(String json) {
        List<String> damaged = new ArrayList<>();
        IntStream.range(1, json.length()).forEach(length -> damaged.add(json.substring(0, length)));
        JsonNode tree = JsonMapper.shared().readTree(json);
        for (JsonPointer place : places(tree, JsonPointer.empty())) {
            ODD_VALUES.forEach(value -> damaged.add(with(tree, place, value)));
        }
        return damaged;
    }

    /** Returns well-formed JSON with an odd value in one place. */
    public static String withOddValue(String json, Random random) {
        JsonNode tree = JsonMapper.shared().readTree(json);
        List<JsonPointer> places = places(tree, JsonPointer.empty());
        JsonPointer place = places.get(random.nextInt(places.size()));
        return with(tree, place, ODD_VALUES.get(random.nextInt(ODD_VALUES.size())));
    }

    /** @param value as JSON */
    public static String with(JsonNode tree, JsonPointer place, String value) {
        JsonNode copy = tree.deepCopy();
        JsonNode parent = copy.at(place.head());
        if (parent instanceof ArrayNode array) {
            array.set(place.last().getMatchingIndex(), array.rawValueNode(new RawValue(value)));
        } else {
            parent.asObject().putRawValue(place.last().getMatchingProperty(), new RawValue(value));
        }
        return copy.toString();
    }

    private static List<JsonPointer> places(JsonNode tree, JsonPointer parent) {
        JsonNode value = tree.at(parent);
        List<JsonPointer> children = value.isArray()
                ? IntStream.range(0, value.size()).mapToObj(parent::appendIndex).toList()
                : value.propertyNames().stream().map(parent::appendProperty).toList();
        List<JsonPointer> places = new ArrayList<>(children);
        children.forEach(child -> places.addAll(places(tree, child)));
        return places;
    }
}
