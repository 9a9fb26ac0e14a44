package gcounter.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdempotencyKeyTest {
    /** The alias is what earlier releases take as the key. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "s"                | s        |
            "s";try=2          | s        | "s";try=2
            "s";a;b=?1;c=:AQ=: | s        | "s";a;b=?1;c=:AQ=:
            "s";note="a;b"     | s        | s";note="a;b
            "s"; try=2         | s        |
            "a\\"b";try=2       | a"b      | "a\\"b";try=2
            "s;try=2"          | s;try=2  |
            s;try=2            | s;try=2  |
            "s";Try=2          | "s";Try=2 |
            "s"x               | "s"x     |
            """)
    void parametersAreNotPartOfAQuotedKey(String header, String key, String alias) {
        assertThat(IdempotencyKey.of(header)).isEqualTo(new IdempotencyKey(key, alias));
    }

    @Test
    void aHeaderOfAnyLengthIsRead() {
        assertThat(IdempotencyKey.of("\"s\"" + ";a".repeat(4000))).isEqualTo(new IdempotencyKey("s", null));
    }
}
