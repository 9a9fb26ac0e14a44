package gcounter.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The daemon stores an add's key and its alias, and either marks a repeat. The alias is the key that earlier releases
 * store: the whole header, without quotation marks if it has them at both ends.
 */
class IdempotencyKeyTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            # case                                               | header             | key | alias
            one parameter                                        | "s";try=2          | s   | "s";try=2
            several parameters                                   | "s";a;b=?1;c=:AQ=: | s   | "s";a;b=?1;c=:AQ=:
            an escape, which only the key decodes                | "a\\"b";try=2      | a"b | "a\\"b";try=2
            quotation marks at both ends, which the alias loses  | "s";note="a;b"     | s   | s";note="a;b
            no alias, because a key with a space is invalid      | "s"; try=2         | s   |
            """)
    void parametersAreNotPartOfAQuotedKey(String name, String header, String key, String alias) {
        assertThat(IdempotencyKey.of(header)).as(name).isEqualTo(new IdempotencyKey(key, alias));
    }

    /** Earlier releases store the same key for these headers, so they need no alias. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            # case                                        | header    | key
            a plain string                                | "s"       | s
            a semicolon inside the quotation marks        | "s;try=2" | s;try=2
            no quotation marks                            | s;try=2   | s;try=2
            not a parameter, because it has a capital     | "s";Try=2 | "s";Try=2
            not a parameter, because it has no semicolon  | "s"x      | "s"x
            """)
    void aHeaderWithoutParametersIsTheKey(String name, String header, String key) {
        assertThat(IdempotencyKey.of(header)).as(name).isEqualTo(new IdempotencyKey(key, null));
    }

    @Test
    void aHeaderOfAnyLengthIsRead() {
        assertThat(IdempotencyKey.of("\"s\"" + ";a".repeat(4000))).isEqualTo(new IdempotencyKey("s", null));
    }
}
