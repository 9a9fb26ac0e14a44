package gcounter.maelstrom.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextTest {
    @Test
    void breaksOnlyAtSpaces() {
        assertThat(Text.wrap("see the file results.json for more", 8))
                .containsExactly("see the", "file", "results.json", "for more");
    }

    @Test
    void keepsBothEndsOfATextThatNeedsTooManyLines() {
        assertThat(Text.wrap("it sent " + "null ".repeat(100) + "but should not", 20, 2)).hasSize(2)
                .satisfies(lines -> assertThat(String.join(" ", lines)).matches("it sent .*….*but should not"));
    }

    @ParameterizedTest
    @CsvSource({"total_n0, barrier_n0", "n0_total, n0_barrier", "total-n0, barrier-n0", "读n0, 写n0"})
    void keepsTextsApartThatNameOtherThings(String one, String other) {
        assertThat(Text.kind(one, 80)).isNotEqualTo(Text.kind(other, 80));
    }

    @ParameterizedTest
    @CsvSource({"total_n0, total_n12", "req_a3f9 failed, req_77bc failed", "第2次失败, 第31次失败"})
    void groupsTextsThatDifferInNumbersAndIds(String one, String other) {
        assertThat(Text.kind(one, 80)).isEqualTo(Text.kind(other, 80));
    }

    @Test
    void shortensByWholeCharacters() {
        assertThat(Text.shorten("12345", 5)).isEqualTo("12345");
        assertThat(Text.shorten("123456", 5)).isEqualTo("12…56");
        assertThat(Text.shorten("𝄞".repeat(9), 3)).isEqualTo("𝄞…𝄞");
    }
}
