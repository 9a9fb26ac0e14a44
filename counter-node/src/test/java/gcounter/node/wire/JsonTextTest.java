package gcounter.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class JsonTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"null", "true", "-7", "1.5", "1e30", "123456789012345678901234567890", "\"\"", "[]", "{}",
        "{\"owner\": \"a\\\"b\\\\c\\n\\u0001é\", \"total\": 3, \"\\t\": [1, [null], {\"x\": false}]}"})
    void writesWhatJacksonWrites(String json) throws IOException {
        JsonNode tree = new ObjectMapper().readTree(json);
        assertThat(JsonText.of(tree)).isEqualTo(tree.toString());
    }
}
