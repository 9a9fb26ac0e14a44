package gcounter.bench.published;

import static gcounter.lab.stats.StoppingRule.RELIABLE_ROUNDS;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.readme.Readmes;
import gcounter.bench.tool.results.Results;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The figures that {@code bench} has written into the repository rest on enough rounds. */
class PublishedFiguresTest {
    private static final Pattern FIGURES = Pattern.compile("(?s)\n<!-- figures: .*?<!-- end -->");
    /** The last cell of a table's row, or the end of the picture's caption. */
    private static final Pattern ROUNDS = Pattern.compile("(?m)(?:\\||Each row has) ([^|\\n]*) (?:\\||rounds\\.)$");

    @Test
    void eachResultOfTheReportHasSixRounds() throws IOException {
        Results committed = Results.read(Repository.path(Readmes.RESULTS));

        assertThat(committed.scores()).isNotEmpty().allSatisfy(score ->
                assertThat(score.rounds()).as("the rounds of %s", score.key()).isGreaterThanOrEqualTo(RELIABLE_ROUNDS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"counter-bench/doc/figures.md", "counter-bench/doc/statistics.md",
        "maelstrom/doc/limits.md", "maelstrom/daemon/doc/limits.md"})
    void eachRowOfAPageHasSixRounds(String page) throws IOException {
        List<String> tables = FIGURES.matcher(Files.readString(Repository.path(page))).results()
                .map(MatchResult::group).toList();

        assertThat(tables).isNotEmpty().allSatisfy(table -> assertThat(fewestRounds(table))
                .as("the rounds in %s", table).isNotEmpty().allMatch(rounds -> rounds >= RELIABLE_ROUNDS));
    }

    /** Returns the lower end of the rounds of each row, and fails if a row has none. */
    private static List<Integer> fewestRounds(String table) {
        String rows = table.replaceFirst("(?s).* rounds \\|\\n[^\\n]*", ""); // without the head
        List<String> cells = ROUNDS.matcher(rows).results().map(cell -> cell.group(1)).toList();

        assertThat(cells).as("the rounds in %s", table).allMatch(cell -> cell.matches("\\d+( to \\d+)?"));
        return cells.stream().map(cell -> Integer.parseInt(cell.replaceFirst(" .*", ""))).toList();
    }
}
