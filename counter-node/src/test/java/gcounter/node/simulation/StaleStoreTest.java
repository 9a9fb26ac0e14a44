package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The simulation's store, message by message. */
class StaleStoreTest {
    private final StaleStore store = new StaleStore(false, new Random(1), () -> 0, 1, (client, key, delta) -> { });

    @Test
    void countsAKeyOnceThatTwoNodesCommit() throws IOException {
        assertThat(commitKey("n0").get("type").stringValue()).isEqualTo("cas_ok");
        JsonNode refusal = commitKey("n1");
        assertThat(store.total("n0") + store.total("n1")).isEqualTo(3);
        assertThat(refusal.get("code").intValue()).isEqualTo(1000);
        assertThat(refusal.get("value")).hasToString("{\"a\":3}");
    }

    private JsonNode commitKey(String node) throws IOException {
        return store.handle(node, new ObjectMapper().readTree("""
                {"type":"cas","msg_id":1,"key":"g-counter/%s","from":null,"to":{"owner":"p","total":3},
                 "create_if_not_exists":true,"keys":{"a":3}}""".formatted(node)));
    }
}
