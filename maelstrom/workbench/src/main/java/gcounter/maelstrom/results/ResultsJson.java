package gcounter.maelstrom.results;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.Nulls;
import gcounter.services.json.Json;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the records of the results to JSON and back. Reading ignores unknown keys, and nulls in lists and maps.
 * It throws a {@code JacksonException} for a wrong value. Stateless.
 */
public final class ResultsJson {
    private static final JsonMapper MAPPER = Json.MAPPER.rebuild()
            .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
            .changeDefaultNullHandling(nulls -> nulls.withContentNulls(Nulls.SKIP))
            .changeDefaultVisibility(visible -> visible.withIsGetterVisibility(JsonAutoDetect.Visibility.NONE))
            .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
            .build();

    private ResultsJson() {
    }

    /** Formats a record as indented JSON. */
    public static String text(Record results) {
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n"));
        return MAPPER.writer().with(printer).writeValueAsString(results);
    }

    /** Converts a record to a tree, for code that treats all keys alike. */
    public static ObjectNode tree(Record results) {
        return MAPPER.valueToTree(results);
    }

    public static <T extends Record> T read(JsonNode tree, Class<T> type) {
        return MAPPER.treeToValue(tree, type);
    }

    public static <T extends Record> T read(String text, Class<T> type) {
        return MAPPER.readValue(text, type);
    }
}
