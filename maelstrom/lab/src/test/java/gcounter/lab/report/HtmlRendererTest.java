package gcounter.lab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class HtmlRendererTest {
    private static List<Block> sections(int count) {
        return Collections.nCopies(count, new Block.Heading("a<b"));
    }

    @Test
    void aLongPageLinksToEachSectionEvenIfTheirHeadingsAreEqual() {
        String page = HtmlRenderer.render("Long", sections(8)).text();

        for (int section = 1; section <= 8; section++) {
            assertThat(page).containsOnlyOnce("<a href=\"#section-" + section + "\">a&lt;b</a>")
                    .containsOnlyOnce("<h2 id=\"section-" + section + "\">a&lt;b</h2>");
        }
    }

    @Test
    void aShortPageHasNoContents() {
        List<Block> folded = List.of(new Block.Folded("Others", sections(30)));

        assertThat(HtmlRenderer.render("Short", sections(7)).text()).doesNotContain("<nav");
        assertThat(HtmlRenderer.render("Folded", folded).text()).doesNotContain("<nav");
    }
}
