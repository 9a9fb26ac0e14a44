package gcounter.node.flusher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.FakeClock;
import gcounter.node.NodeRig;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatsTest {
    @ParameterizedTest
    @CsvSource({"999, 0", "1000, 1", "5000, 1"})
    void printsOneLineWhenItIsDueEvenAfterAPause(int millis, int lines) {
        FakeClock clock = new FakeClock();
        NodeRig node = new NodeRig(clock, 1, NodeRig.DURABLE);
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        node.flusher().addTimer(new StatsLine(node.flusher(), new PrintStream(err, true, UTF_8), 1));

        clock.advanceMillis(millis);
        node.turn();
        node.turn();

        assertThat(err.toString(UTF_8).lines()).hasSize(lines).allMatch(line -> line.startsWith("counter: value=0"));
    }

    @Test
    @ResourceLock(Resources.LOCALE)
    void formatsNumbersAlikeInEveryLocale() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
        try {
            assertThat(new FlusherStats(1, 3, 0, 2, 0, 2, 0, 1_500_000)).hasToString("value=1 adds=3 reads=0 commits=2"
                    + " adds/commit=1.5 waiting=0 seq-kv: calls=2 resent=0 round-trip=1.50 ms");
        } finally {
            Locale.setDefault(before);
        }
    }
}
