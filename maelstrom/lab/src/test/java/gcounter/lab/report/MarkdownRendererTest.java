package gcounter.lab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MarkdownRendererTest {
    @Test
    void aCommaOrFullStopIsNoPartOfAName() {
        String markdown = MarkdownRenderer.render(List.of(new Block.Lead("In @me, a_b.py and $DELAY.")));

        assertThat(markdown).isEqualTo("**In `@me`, `a_b.py` and `$DELAY`.**\n");
    }
}
