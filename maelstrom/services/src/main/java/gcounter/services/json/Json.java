package gcounter.services.json;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The mapper for messages and stored files. Its settings are part of the stored formats, and etcd compares the bytes
 * that it writes. Any thread.
 *
 * <p>Bad JSON throws an unchecked {@code JacksonException}, and so does an accessor without a default that meets
 * another type. {@code JsonNode.toString} throws beyond 500 levels, so show other programs' values with
 * {@code JsonText}.
 */
public final class Json {
    /** The limits that the manual states. */
    public static final StreamReadConstraints LIMITS =
            StreamReadConstraints.builder().maxNestingDepth(1000).maxStringLength(20_000_000).build();

    public static final JsonMapper MAPPER = JsonMapper.builder(factory())
            // Properties keep the order of their declaration, enums their names, and emoji their escapes.
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .disable(EnumFeature.WRITE_ENUMS_USING_TO_STRING, EnumFeature.READ_ENUMS_USING_TO_STRING)
            .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            // A file of another release may lack a number, or have further fields.
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            // Readers take one value at a time from a longer text.
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private Json() {
    }

    /** Writes to any depth, because a reply may wrap a value that was just within the limits. */
    private static JsonFactory factory() {
        StreamWriteConstraints anyDepth = StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build();
        return JsonFactory.builder().streamReadConstraints(LIMITS).streamWriteConstraints(anyDepth).build();
    }
}
