package gcounter.maelstrom.store.edn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class EdnTest {
    private static JsonNode json(String text) throws Exception {
        return new ObjectMapper().readTree(text);
    }

    @Test
    void writesWhatFitsOnOneLineAndAlignsTheRest() throws Exception {
        assertThat(EdnWriter.write(json("""
                {"stats": {"valid?": true, "count": 915, "ok-count": 915,
                           "by-f": {"add": {"valid?": true, "count": 322}}},
                 "workload": {"final-reads": [647, 647], "acceptable": [[647, 647]], "errors": null},
                 "valid?": "unknown"}
                """))).isEqualTo("""
                {:stats {:valid? true,
                         :count 915,
                         :ok-count 915,
                         :by-f {:add {:valid? true, :count 322}}},
                 :workload {:final-reads (647 647),
                            :acceptable ([647 647]),
                            :errors nil},
                 :valid? :unknown}
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"a\":[1,-2.5,true,null,{}],\"b c\":{\"d\":[]}}",
        "\"quote \\\" slash \\\\ line\\n\\ttab\"",
        "[[[1]],\"été\",1.0E-7]"})
    void readsWhatItWrote(String text) throws Exception {
        assertThat(EdnReader.read(EdnWriter.write(json(text))).toString()).isEqualTo(json(text).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "{:ok-fraction 3/4, :valid? :unknown} ; the end | {\"ok-fraction\":0.75,\"valid?\":\"unknown\"}",
        "(#{1 2} #jepsen.history.Op{:f :read} #inst \"2026\") | [[1,2],{\"f\":\"read\"},\"2026\"]",
        "[12N 1.5M -3 99999999999999999999 \\a sym] | [12,1.5,-3,99999999999999999999,\"\\\\a\",\"sym\"]"})
    void readsWhatClojurePrints(String edn, String json) {
        assertThat(EdnReader.read(edn)).hasToString(json);
    }

    @ParameterizedTest
    @ValueSource(strings = {"; note\n", " ", ",\n", "#tag "})
    void skipsAnyAmountBeforeAValue(String blank) {
        assertThat(EdnReader.read(blank.repeat(100_000) + "{:a 1}")).hasToString("{\"a\":1}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{:a\n", "{:a\n1", "[1\n 2}", "\n\"open", "\n(]"})
    void namesTheLineThatIsWrong(String text) {
        assertThatThrownBy(() -> EdnReader.read(text)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageMatching("ends early or is not EDN, as its line [12] shows");
    }
}
