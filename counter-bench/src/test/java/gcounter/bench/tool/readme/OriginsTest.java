package gcounter.bench.tool.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OriginsTest {
    private static final String FULL = "Measured on 2026-01-02 by `counter-bench/bench full --out $1`.";
    private static final String HIDDEN_FULL = "<!-- " + FULL + " -->";
    private static final String LATER = "Measured on 2026-01-03 by `counter-bench/bench readme`.";

    @Test
    void aPageNamesItsRunOnce() {
        assertThat(Origins.hideRepeats(page(FULL, FULL, HIDDEN_FULL))).isEqualTo(page(FULL, HIDDEN_FULL, HIDDEN_FULL));
    }

    @Test
    void aTableShowsItsRunWhenTheTableAboveIsMeasuredAgain() {
        assertThat(Origins.hideRepeats(page(FULL, LATER, HIDDEN_FULL))).isEqualTo(page(FULL, LATER, FULL));
    }

    @Test
    void anUnknownRunOrASecondRunIsADifference() {
        String page = page(FULL, Origins.describe(null), FULL, LATER + "\n\n" + FULL, FULL);

        assertThat(Origins.hideRepeats(page)).isEqualTo(page);
    }

    private static String page(String... origins) {
        return Stream.of(origins)
                .map(origin -> "Measured on two cores:\n<!-- figures: sinks -->\n\n" + origin + "\n<!-- end -->\n")
                .collect(Collectors.joining());
    }
}
