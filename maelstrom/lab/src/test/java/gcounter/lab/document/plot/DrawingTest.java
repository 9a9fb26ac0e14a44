package gcounter.lab.document.plot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

class DrawingTest {
    private static final String HOSTILE = "</text>\"'><script>&";

    private static DotPlot.Row row(double value) {
        return new DotPlot.Row(HOSTILE, "blue", Double.NaN, value, Double.NaN, List.of(), HOSTILE);
    }

    /** The coordinate {@code cx} or {@code cy} of each large dot. */
    private static double[] dots(Drawing drawing, String coordinate) {
        String svg = drawing.svg(Drawing.Screen.WIDE).text();
        return Pattern.compile(coordinate + "=\"([\\d.]+)\"[^>]* r=\"4").matcher(svg)
                .results().mapToDouble(dot -> Double.parseDouble(dot.group(1))).toArray();
    }

    @Test
    void equalFactorsAreEqualDistances() {
        DotPlot plot = DotPlot.ofRatios("", Double.POSITIVE_INFINITY);
        DoubleStream.of(0.4, 1, 2.5, 6.25).forEach(ratio -> plot.add("", row(ratio)));
        double[] x = dots(plot, "cx");
        assertThat(x[1] - x[0]).isGreaterThan(50).isCloseTo(x[2] - x[1], within(0.3))
                .isCloseTo(x[3] - x[2], within(0.3));
    }

    @Test
    void aRatioBeyondTheLimitIsNotDrawnAsADot() {
        DotPlot plot = DotPlot.ofRatios("", 4);
        DoubleStream.of(2, 160).forEach(ratio -> plot.add("", row(ratio)));
        assertThat(dots(plot, "cx")).hasSize(1);
    }

    @Test
    void eachPartOfAPlotNamesItsGoodSide() {
        DotPlot plot = DotPlot.ofRatios("", 4);
        for (DotPlot.Better better : List.of(DotPlot.Better.LESS, DotPlot.Better.MORE, DotPlot.Better.LESS)) {
            plot.add("", new DotPlot.Row("row " + better, "green", better, 1, 2, 3, List.of(), "", ""));
        }
        assertThat(plot.svg(Drawing.Screen.NARROW).text())
                .containsSubsequence("← better", "row LESS", "row LESS", "better →", "row MORE");
    }

    @Test
    void aLineBreakLeavesANumberWithItsUnit() {
        for (int letters = 7; letters < 30; letters++) {
            Canvas canvas = new Canvas();
            canvas.paragraph("", 0, letters * Canvas.LETTER + 1, "add p50 0.32 ms, p99 2.53 ms");
            assertThat(canvas.svg("", 0, 0).text()).as("%d letters", letters).contains("2.53 ms");
        }
    }

    @Test
    void aLineGoesThroughTheMeans() {
        LinePlot plot = new LinePlot("", List.of("a", "b", "c"));
        plot.add("", "blue", List.of(List.of(1.0, 3.0), List.of(2.0), List.of(3.0)));
        double[] y = dots(plot, "cy"); // the first dot is the legend's
        assertThat(y[1]).isEqualTo(y[2]).isGreaterThan(y[3]);
    }

    @Test
    void ticksAreRound() {
        assertThat(Ruler.of(DoubleStream.of(30, 97)).ticks(0.3)).containsExactly(0, 50, 100);
        assertThat(Ruler.of(DoubleStream.of(9, 2000)).ticks(0.1)).containsExactly(10, 100, 1000);
        assertThat(new Ruler(0.4, 6, true).factors(0.2)).containsOnly(0.5, 1, 2, 5);
    }

    @Test
    void aLonePowerOfTenGetsNeighboursIfTheyFit() {
        assertThat(Ruler.of(DoubleStream.of(0.23, 6.6)).ticks(0.14)).containsExactly(0.2, 1, 5);
        assertThat(Ruler.of(DoubleStream.of(3, 70)).ticks(0.14)).containsExactly(10, 50);
        assertThat(Ruler.of(DoubleStream.of(0.23, 6.6)).ticks(0.5)).containsExactly(1);
    }

    @Test
    void drawingsAreWellFormedWhateverTheData() throws Exception {
        DotPlot ratios = DotPlot.ofRatios(HOSTILE, Double.POSITIVE_INFINITY);
        DoubleStream.of(0, Double.NaN, Double.POSITIVE_INFINITY).forEach(ratio -> ratios.add(HOSTILE, row(ratio)));
        LinePlot lines = new LinePlot(HOSTILE, List.of(HOSTILE, "b"));
        lines.add(HOSTILE, "blue", List.of(List.of(), List.of(0.0)));
        for (Drawing drawing : List.of(ratios, lines, DotPlot.ofValues(HOSTILE))) {
            for (Drawing.Screen screen : Drawing.Screen.values()) {
                String svg = drawing.svg(screen).text();
                Document document = DocumentBuilderFactory.newInstance().newDocumentBuilder()
                        .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)));
                assertThat(document.getElementsByTagName("title").item(0).getTextContent()).isEqualTo(HOSTILE);
                assertThat(svg).doesNotContain("NaN", "Infinity", "<script");
            }
        }
    }
}
