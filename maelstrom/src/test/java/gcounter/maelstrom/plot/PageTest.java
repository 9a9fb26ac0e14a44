package gcounter.maelstrom.plot;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.plot.Chart.Axis;
import gcounter.maelstrom.plot.Chart.Scale;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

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
                "data-chart=\"{&quot;title&quot;:&quot;&lt;/script&gt;\\&quot;'&gt;&lt;script&gt;&amp;&quot;,");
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

    @Test
    void barsAreWellFormedAndMayLackErrors() throws Exception {
        for (boolean logarithmic : new boolean[] {true, false}) {
            Bars bars = new Bars(HOSTILE, HOSTILE, logarithmic);
            bars.group(HOSTILE);
            bars.bar(HOSTILE, "blue", HOSTILE, 3, Double.NaN);
            bars.bar("more off than long", "slate", "1 ± 2", 1, 2);
            Document document = DocumentBuilderFactory.newInstance().newDocumentBuilder()
                    .parse(new ByteArrayInputStream(bars.svg().text().getBytes(StandardCharsets.UTF_8)));
            assertThat(document.getElementsByTagName("title").item(0).getTextContent()).isEqualTo(HOSTILE);
            assertThat(document.getElementsByTagName("rect").getLength()).isEqualTo(2);
            assertThat(bars.svg().text()).doesNotContain("NaN", "Infinity");
        }
    }
}
