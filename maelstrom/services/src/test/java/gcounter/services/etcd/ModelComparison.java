package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.kv.Backend;
import gcounter.services.kv.MemoryServices;
import java.util.List;
import java.util.Random;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Sends the same random requests to a store and to the linearizable one in memory, and compares the answers. */
public final class ModelComparison {
    private ModelComparison() {}

    public static void check(Asker asker, Backend store) throws InterruptedException {
        MemoryServices model = new MemoryServices(new Random(1));
        Random random = new Random(2);
        for (int i = 0; i < 200; i++) {
            String body = body(random);
            for (String service : List.of("lin-kv", "seq-kv")) {
                JsonNode expected = asker.ask(model, service, "lin-kv", keyOf(service, body), 1);
                JsonNode answer = asker.ask(store, "n0", service, keyOf(service, body));
                assertThat(withoutText(answer)).as(body).isEqualTo(withoutText(expected));
            }
        }
    }

    /** Only the order of fields in what people read may differ. */
    private static JsonNode withoutText(JsonNode answer) {
        return ((ObjectNode) answer).without("text");
    }

    /** In the model, both services' keys are in one store. */
    private static String keyOf(String service, String body) {
        return body.replace("KEY", service);
    }

    private static String body(Random random) {
        String key = ",\"key\":[\"KEY\"," + random.nextInt(4) + "]";
        return switch (random.nextInt(5)) {
            case 0 -> "{\"type\":\"read\"" + key;
            case 1 -> "{\"type\":\"write\"" + key + ",\"value\":" + value(random);
            default -> "{\"type\":\"cas\"" + key + ",\"from\":" + value(random) + ",\"to\":" + value(random)
                    + (random.nextBoolean() ? ",\"create_if_not_exists\":true" : "") + keys(random);
        };
    }

    private static String keys(Random random) {
        return switch (random.nextInt(3)) {
            case 0 -> "";
            case 1 -> ",\"keys\":{" + key(random) + "}";
            default -> ",\"keys\":{\"new " + random.nextInt() + "\":1," + key(random) + "}";
        };
    }

    private static String key(Random random) {
        return "\"old " + random.nextInt(40) + "\":" + random.nextInt(5);
    }

    private static String value(Random random) {
        return List.of("1", "{\"owner\":\"x\",\"total\":1}", "{\"total\": 1, \"owner\": \"x\"}").get(random.nextInt(3));
    }
}
