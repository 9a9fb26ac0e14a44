package gcounter.services.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.message.Message;
import gcounter.testkit.BadJson;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class MemoryServicesTest {
    private final MemoryServices services = new MemoryServices(new Random(1));

    private JsonNode ask(String service, String body) {
        Message answer = services.answer(new Message("n1", service, "", body.replace('\'', '"').getBytes(UTF_8)));
        assertThat(answer.src()).isEqualTo(service);
        assertThat(answer.dest()).isEqualTo("n1");
        return new ObjectMapper().readTree(answer.text());
    }

    @Test
    void offersMaelstromsFour() {
        assertThat(services.names()).containsExactlyInAnyOrder("seq-kv", "lin-kv", "lww-kv", "lin-tso");
    }

    @ParameterizedTest
    @ValueSource(strings = {"seq-kv", "lin-kv", "lww-kv", "lin-tso"})
    void anyFieldMayHaveAnyValue(String service) {
        String cas = """
                {"type":"cas","msg_id":1,"key":"a","from":1,"to":2,"create_if_not_exists":true,"keys":{"k":1}}""";
        ask(service, "{'type':'write','key':'a','value':0}");
        for (String body : BadJson.all(cas)) {
            Message answer = services.answer(new Message("n1", service, "", body.getBytes(UTF_8)));
            assertThat(answer.type()).as(body).isIn("cas_ok", "error");
        }
    }

    @Test
    void timestampsCountFromZero() throws Exception {
        for (int i = 0; i < 3; i++) {
            assertThat(ask("lin-tso", "{'type':'ts','msg_id':7}"))
                    .isEqualTo(Bodies.json("{'type':'ts_ok','ts':" + i + ",'in_reply_to':7}"));
        }
        assertThat(ask("lin-tso", "{'type':'read','key':'a'}").path("code").intValue()).isEqualTo(10);
    }

    @Test
    void answersNameTheRequest() throws Exception {
        assertThat(ask("lin-kv", "{'type':'write','key':'a','value':1,'msg_id':7}"))
                .isEqualTo(Bodies.json("{'type':'write_ok','in_reply_to':7}"));
        assertThat(ask("lin-kv", "{'type':'read','key':'a'}"))
                .isEqualTo(Bodies.json("{'type':'read_ok','value':1,'in_reply_to':null}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"seq-kv", "lin-kv", "lww-kv"})
    void keyValueStoresKeepKeysApartFromEachOtherAndFromOtherStores(String service) throws Exception {
        ask(service, "{'type':'write','key':'a','value':1}");
        for (String other : List.of("seq-kv", "lin-kv", "lww-kv")) {
            assertThat(ask(other, "{'type':'read','key':'b'}").path("code").intValue()).isEqualTo(20);
            if (!other.equals(service)) {
                assertThat(ask(other, "{'type':'read','key':'a'}").path("code").intValue()).isEqualTo(20);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"seq-kv", "lin-kv", "lww-kv"})
    void nonsenseIsAnsweredWithAnError(String service) throws Exception {
        assertThat(ask(service, "{'type':'frobnicate','msg_id':1}").path("code").intValue()).isEqualTo(10);
        assertThat(ask(service, "{'msg_id':1}").path("code").intValue()).isEqualTo(10);
        assertThat(ask(service, "{'type':17,'msg_id':1}").path("code").intValue()).isEqualTo(10);
        assertThat(ask(service, "{'type':'delete','key':1,'msg_id':3}").path("in_reply_to").intValue())
                .isEqualTo(3);
    }
}
