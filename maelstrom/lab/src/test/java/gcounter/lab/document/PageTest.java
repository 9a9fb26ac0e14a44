package gcounter.lab.document;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.document.plot.Chart;
import gcounter.lab.document.plot.Chart.Axis;
import gcounter.lab.document.plot.Chart.Scale;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class PageTest {
    private static final String HOSTILE = "</script>\"'><script>&";

    private static Chart chart(String title) {
        return new Chart(title, new Axis("time (s)", Scale.LINEAR), new Axis("latency (ms)", Scale.LOG));
    }

    @Test
    void aPageStandsAloneAndEscapesAllButItsOwn() {
        String html = new Page("A <page>").section("S").paragraph("a < b").listing("x & y")
                .table(List.of("what", "#n"), List.of(List.of("<i>", "1")))
                .chart(chart(HOSTILE).line(HOSTILE, "blue", new double[] {1}, new double[] {2}), HOSTILE).text();
        assertThat(html).contains("A &lt;page&gt;", "a &lt; b", "x &amp; y", "&lt;i&gt;", "class=\"n\">1<",
                "data-chart=\"{&quot;title&quot;:&quot;&lt;/script&gt;\\&quot;&#39;&gt;&lt;script&gt;&amp;&quot;,");
        assertThat(html.split("<script", -1)).hasSize(2);
        assertThat(html.split("</script", -1)).hasSize(2);
        assertThat(html).doesNotContain("src=\"http").doesNotContain("@import");
    }

    @Test
    void aPolicyCanAllowItsOnlyScript() throws Exception {
        for (Page page : List.of(new Page("x"), new Page("x").chart(chart("t"), ""))) {
            String html = page.text();
            String script = html.substring(html.indexOf("<script>") + 8, html.indexOf("</script>"));
            assertThat(Page.scriptSources()).contains("'sha256-" + Base64.getEncoder().encodeToString(
                    MessageDigest.getInstance("SHA-256").digest(script.getBytes(StandardCharsets.UTF_8))) + "'");
        }
    }

    @Test
    void aChartIsItsDataWithGapsWhereThereAreNone() {
        assertThat(chart("t").line("a", "blue", new double[] {1, 2, 3}, new double[] {1.23456789, Double.NaN, 1e7})
                .html().text()).contains("&quot;x&quot;:[1,2,3],&quot;y&quot;:[1.23457,null,1E+7]");
        assertThat(chart("t").line("a", "blue", new double[] {1}, new double[] {Double.NaN}).html().text())
                .contains("t: there is nothing to show.").doesNotContain("data-chart");
    }
}
