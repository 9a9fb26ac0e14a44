package gcounter.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.QualityGate;
import gcounter.lab.comparison.TwoSides;
import gcounter.lab.document.Page;
import gcounter.lab.measurement.Phase;
import gcounter.lab.profile.Profile;
import gcounter.lab.report.ComparisonReport;
import gcounter.lab.report.FindingSummary;
import gcounter.lab.report.SummaryRows;
import gcounter.lab.report.TextRenderer;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExplanationTest {
    @TempDir
    private Path directory;

    private static Findings findings(Phase phase, double ratio) {
        return TwoSides.judge(QualityGate.USUAL, TwoSides.CPU, phase, ratio, ratio);
    }

    @Test
    void namesTheCommandThatExplainsADifference() {
        List<String> typed = List.of("sweep", "--with", "a b", "--", "x");

        assertThat(Explanation.hint(findings(Phase.WARM, 2), Launcher.WORKBENCH, typed))
                .hasValue("To see why: maelstrom/maelstrom sweep --with 'a b' --profile cpu -- x");
        assertThat(Explanation.hint(findings(Phase.WARM, 1), Launcher.WORKBENCH, typed)).isEmpty();
    }

    private Path graph(String name, double scan, double read) throws IOException {
        Path file = directory.resolve(name + ".html");
        new Stacks(Map.of("p/Main.run_[0];p/Scanner.scan_[i]", scan, "p/Main.run_[0];p/In.read_[j];sys_read_[k]", read,
                "CompileBroker::compiler_thread_loop;Compile::Optimize", scan + read)).draw(name, file);
        return file;
    }

    private Explanation explain(Phase phase) throws IOException {
        return explain(phase, Profile.cpu, "node", "node");
    }

    private Explanation explain(Phase phase, Profile profile, String referenceProgram, String variantProgram)
            throws IOException {
        Comparison cpu = findings(phase, 1.2).all().get(0).comparison();
        return Explanation.find("", cpu, profile, new Explanation.Side(referenceProgram, graph("a", 20, 80)),
                new Explanation.Side(variantProgram, graph("b", 400, 800))).orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(Profile.class)
    void twoProgramsKeepTheirPlainGraphs(Profile profile) throws IOException {
        Explanation why = explain(Phase.WARM, profile, "mutex-node", "counter");
        Page page = new Page("");
        why.addTo(page);

        assertThat(why.text()).endsWith("Flame graph of <b>: " + directory.resolve("b.html")
                + "\nFlame graph of a: " + directory.resolve("a.html"));
        assertThat(why.text().contains("Scanner.scan")).isEqualTo(profile == Profile.cpu);
        assertThat(page.body().text()).contains("<a href=\"flame-graphs/b.html\">flame graph of &lt;b&gt;</a>, "
                + "<a href=\"flame-graphs/a.html\">flame graph of a</a>");
        assertThat(directory).isDirectoryNotContaining("glob:**/difference-*");
    }

    @Test
    void blamesAFunctionThatGotSlowerWhateverTheNumberOfSamples() throws IOException {
        Explanation why = explain(Phase.WARM);
        assertThat(why.text().replaceAll(" {2,}", " | ")).containsSubsequence("µs per operation once warm | a | <b>",
                "Scanner.scan | 0.100 | 0.200 | +0.100", "In.read | 0.400 | 0.400").doesNotContain("compiling");
        assertThat(why.graphs()).hasSize(1);
        assertThat(why.graphs().get(0).file()).content().contains("&lt;b&gt; against a").doesNotContain("<b> against");
    }

    @Test
    void warnsOfNoiseBetweenAnOpenVerdictAndItsTable() throws IOException {
        Findings open = TwoSides.judge(QualityGate.USUAL, TwoSides.CPU, Phase.WARM, 0.8, 1.3);
        SummaryRows rows = new SummaryRows(new FindingSummary(open).parts(), SummaryRows.ROOM);
        ComparisonReport report = ComparisonReport.of(open, rows, List.of(explain(Phase.WARM)));
        String page = TextRenderer.render(report.opening(List.of(), List.of(), List.of()));

        assertThat(List.of(report.terminal(List.of()), report.answer(), page))
                .allSatisfy(text -> assertThat(text).containsSubsequence("can't tell", "may be noise", "Scanner.scan"));
    }

    @Test
    void countsTheCompilersOfAColdNodeAsOneRow() throws IOException {
        assertThat(explain(Phase.COLD).text()).containsPattern("compiling +0.250 +0.300");
    }
}
