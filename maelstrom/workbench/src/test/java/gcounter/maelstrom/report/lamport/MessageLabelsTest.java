package gcounter.maelstrom.report.lamport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.MissingNode;

class MessageLabelsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "{\"type\":\"add\",\"delta\":3}|add 3",
        "{\"type\":\"read_ok\",\"value\":1705706102140,\"in_reply_to\":4}|read_ok 1705706102140",
        "{\"type\":\"error\",\"code\":22,\"text\":\"x\"}|error 22",
        "{\"type\":\"cas\",\"key\":\"k\",\"from\":{\"o\":\"x\",\"t\":3},\"to\":{\"o\":\"x\",\"t\":4}}|cas k 3→4",
        "{\"type\":\"cas\",\"key\":\"k\",\"from\":1,\"to\":2}|cas k 1→2",
        "{}|?",
        "garbage|garbage"})
    void labelsAreShort(String body, String label) {
        assertThat(MessageLabels.of(body)).isEqualTo(label);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "n0 ", " n0", "\u00a0", "0", "-1.5e3", "true", "false", "null", "{}", "[1]"})
    void aStringKeepsItsQuotesIfItWouldVanishOrPassForAnotherValue(String key) {
        assertThat(MessageLabels.of("{\"type\":\"read\",\"key\":\"" + key + "\"}")).isEqualTo("read \"" + key + "\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"counter", "n0", "0-total", "my key", "nullable", "1.2.3", "-", "größe"})
    void anOrdinaryKeyIsBare(String key) {
        assertThat(MessageLabels.of("{\"type\":\"read\",\"key\":\"" + key + "\"}")).isEqualTo("read " + key);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            65                              | 69                              | 65                   | 69
            {"n0":1,"n1":2}                 | {"n0":1,"n1":3}                 | {"n0":1,"n1":2}      | {"n0":1,"n1":3}
            {"counts":{"n0":32,"n1":7}}     | {"counts":{"n0":32,"n1":9}}     | …"n1":7}}            | …"n1":9}}
            {"n2":5,"n0":32,"n1":17}        | {"n1":17,"n0":32,"n2":6}        | …"n2":5}             | …"n2":6}
            {"n0":32,"n1":17}               | {"n0":32,"n1":17,"n2":6}        | …"n1":17}            | …"n1":17,"n2":6}
            {"total":55,"nonce":"ab8a"} | {"total":59,"nonce":"8038"} | {"total":55,"nonce"… | {"total":59,"nonce"…
            "{\\"n0\\":3}"                  | "{\\"n0\\":4}"                  | "{"n0":3}"           | "{"n0":4}"
            [1000,2000,3000,4000,5000]      | [1000,2000,3000,4000,5001]      | …5000]               | …5001]
            "n0=32 n1=17 n2=4 n3=8"         | "n0=32 n1=17 n2=4 n3=9"         | …=17 n2=4 n3=8       | …=17 n2=4 n3=9
            {"n0":32,"n1":17,"n2":5}        | {"n0":33,"n1":17,"n2":5} | {"n0":32,"n1":17,"n… | {"n0":33,"n1":17,"n…
            {"n0":32,"n1":17,"n2":5}        | {"n0":32,"n1":17,"n2":5} | {"n0":32,"n1":17,"n… | {"n0":32,"n1":17,"n…
            """)
    void twoValuesShowWhereTheyDiffer(String stale, String newest, String staleText, String newestText)
            throws IOException {
        JsonNode newer = JSON.readTree(newest);

        assertThat(MessageLabels.inText("{\"type\":\"read_ok\",\"value\":" + stale + "}", newer))
                .isEqualTo("read_ok " + staleText);
        assertThat(MessageLabels.value(newer, JSON.readTree(stale))).isEqualTo(newestText);
    }

    @Test
    void aKeyKeepsItsSpellingBesideAContrastedValue() throws IOException {
        String write = "{\"type\":\"write\",\"key\":{\"z\":1,\"a\":2},\"value\":4}";

        assertThat(MessageLabels.inText(write, JSON.readTree("5"))).isEqualTo("write {\"z\":1,\"a\":2} 4");
    }

    @Test
    void aCasShowsADifferenceInANestedObject() {
        String cas = """
                {"type":"cas","key":"k","from":{"c":{"n0":32,"n1":17,"n2":5}},"to":{"c":{"n0":32,"n1":17,"n2":6}}}""";

        assertThat(MessageLabels.inText(cas, MissingNode.getInstance())).isEqualTo("cas k …\"n2\":5} → …\"n2\":6}");
    }
}
