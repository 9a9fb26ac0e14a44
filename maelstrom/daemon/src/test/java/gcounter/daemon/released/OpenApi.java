package gcounter.daemon.released;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/** Compares what two OpenAPI documents promise. */
record OpenApi(JsonNode released, JsonNode today) {
    /** Texts for people may improve, and answers may get more fields. */
    private static final Set<String> FREE = Set.of("summary", "description", "additionalProperties");

    /** Where the released document promises something that today's does not. */
    static List<String> missing(JsonNode released, JsonNode today) {
        return new OpenApi(released, today).missing("", released.path("paths"), today.path("paths")).toList();
    }

    /** The part itself, or what it refers to. */
    static JsonNode resolve(JsonNode document, JsonNode part) {
        return part.has("$ref") ? document.at(part.path("$ref").asString().substring(1)) : part;
    }

    private Stream<String> missing(String at, JsonNode before, JsonNode now) {
        JsonNode old = resolve(released, before);
        JsonNode current = resolve(today, now);
        if (current.isMissingNode()) {
            return Stream.of(at);
        } else if (old.isObject()) {
            return old.properties().stream().filter(field -> !FREE.contains(field.getKey()))
                    .flatMap(field -> missing(at + " " + field.getKey(), field.getValue(),
                            current.path(field.getKey())));
        } else if (old.isArray()) {
            return StreamSupport.stream(old.spliterator(), false)
                    .filter(element -> StreamSupport.stream(current.spliterator(), false)
                            .allMatch(other -> missing("", element, other).findAny().isPresent()))
                    .map(element -> at + " " + element);
        }
        return old.equals(current) ? Stream.empty() : Stream.of(at + " " + old);
    }
}
