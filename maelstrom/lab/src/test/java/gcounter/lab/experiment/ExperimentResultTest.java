package gcounter.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.comparison.Answer;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Phase;
import gcounter.lab.comparison.Quantity;
import gcounter.lab.profile.Profile;
import gcounter.lab.stats.ForkValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExperimentResultTest {
    private static final Quantity CPU = new Quantity("CPU time", "takes", "more CPU time", "less CPU time", false);

    @TempDir
    private Path directory;

    /** The reference takes 0.5 µs in each round. */
    private static Comparison difference(Quantity quantity, Phase phase, double... ratios) {
        ForkValues values = new ForkValues(ratios);
        return new Comparison(quantity, phase, new Comparison.Side("<b>", values.map(ratio -> ratio / 2)),
                new Comparison.Side("a", values.map(ratio -> 0.5)));
    }

    private static ExperimentResult answers(Quantity quantity, Phase phase, double... ratios) {
        Comparison decisive = difference(quantity, phase, ratios);
        Comparison cold = difference(CPU, Phase.COLD, 0.77, 0.77);
        return new ExperimentResult(List.of(new Answer("", decisive, cold, decisive)), List.of());
    }

    @Test
    void answersForColdAndWarmNodes() {
        assertThat(answers(CPU, Phase.WARM, 2.15, 2.15).sentences()).containsExactly(
                "While cold, <b> takes 23 % less CPU time than a (23 to 23 %).",
                "Once warm, <b> has 2.15 times the CPU time of a (2.15 to 2.15).");
    }

    @ParameterizedTest
    @CsvSource({"1.2, 1.2, 1, 0", "0.8, 0.8, 0, 1", "1, 1, 0, 0", "0.9, 1.1, 125, 125", "0.945, 0.955, 0, 125"})
    void exitsAsABisectExpects(double first, double second, int forTimes, int forRates) {
        assertThat(answers(CPU, Phase.WARM, first, second).bisectStatus()).isEqualTo(forTimes);
        assertThat(answers(Quantity.SPEED, Phase.WARM, first, second).bisectStatus()).isEqualTo(forRates);
    }

    @Test
    void namesTheCommandThatExplainsADifference() {
        List<String> typed = List.of("sweep", "--again", "--with", "a b", "--", "x");
        assertThat(answers(CPU, Phase.WARM, 2, 2).profileHint("m", typed))
                .hasValue("To see why: m sweep --with 'a b' --profile cpu -- x");
        assertThat(answers(CPU, Phase.WARM, 1, 1).profileHint("m", typed)).isEmpty();
    }

    private Path graph(String name, double scan, double read) throws IOException {
        Path file = directory.resolve(name + ".html");
        new Stacks(Map.of("p/Main.run_[0];p/Scanner.scan_[i]", scan, "p/Main.run_[0];p/In.read_[j];sys_read_[k]", read,
                "CompileBroker::compiler_thread_loop;Compile::Optimize", scan + read)).draw(name, file);
        return file;
    }

    private Explanation explain(Phase phase) throws IOException {
        return Explanation.of(answers(CPU, phase, 1.2, 1.2).all().get(0), Profile.cpu, graph("a", 20, 80),
                graph("b", 400, 800));
    }

    @Test
    void blamesAFunctionThatGotSlowerWhateverTheNumberOfSamples() throws IOException {
        Explanation why = explain(Phase.WARM);
        assertThat(why.text().replaceAll(" {2,}", " | ")).containsSubsequence("µs per operation once warm | a | <b>",
                "Scanner.scan | 0.100 | 0.200 | +0.100", "In.read | 0.400 | 0.400").doesNotContain("compiling");
        assertThat(why.graph()).content().contains("&lt;b&gt; against a").doesNotContain("<b> against");
    }

    @Test
    void countsTheCompilersOfAColdNodeAsOneRow() throws IOException {
        assertThat(explain(Phase.COLD).text()).containsPattern("compiling +0.250 +0.300");
    }
}
