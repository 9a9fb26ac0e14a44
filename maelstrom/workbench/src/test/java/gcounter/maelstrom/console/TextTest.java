package gcounter.maelstrom.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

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

    @Test
    void shortensByWholeCharacters() {
        assertThat(Text.shorten("12345", 5)).isEqualTo("12345");
        assertThat(Text.shorten("123456", 5)).isEqualTo("12…56");
        assertThat(Text.shorten("𝄞".repeat(9), 3)).isEqualTo("𝄞…𝄞");
    }
}
