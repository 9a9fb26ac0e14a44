package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import gcounter.lab.run.RunDirectory;
import gcounter.maelstrom.store.LiveLog;
import gcounter.maelstrom.store.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Renders the lists of sweeps and benchmark runs. They are short, so they have no cache and no paging. */
record OtherRuns(TestIndex store) {
    List<Html> html() {
        List<String> ofSweeps = List.of("when (UTC)", "sweep", "tests", "verdict", "result");
        return List.of(
                table(TestIndex.SWEEPS, "Sweeps", ofSweeps, this::sweep),
                table(TestIndex.BENCHMARKS, "Benchmarks", List.of("when (UTC)", "run", "command"), this::benchmark));
    }

    private Html table(String kind, String heading, List<String> columns, Function<Path, Html> row) {
        List<Html> rows = TestIndex.directories(store.root().resolve(kind)).stream()
                .sorted(Comparator.comparing(OtherRuns::written).reversed()).map(row).toList();
        return rows.isEmpty() ? Html.NONE : Html.of("""
                <h2>%s</h2>
                <div class="table"><table class="runs"><thead><tr>%s</tr></thead><tbody>
                %s</tbody></table></div>
                """, heading, columns.stream().map(column -> Html.of("<th>%s</th>", column)).toList(), rows);
    }

    private Html sweep(Path sweep) {
        return row(sweep, new SweepView(store, sweep).cells());
    }

    private Html benchmark(Path run) {
        JsonNode environment = LiveLog.parse(StoreFiles.text(run.resolve("results.environment.json")));
        return row(run, List.of(environment.path("command").asString("")));
    }

    private Html row(Path directory, List<?> cells) {
        boolean report = Files.exists(directory.resolve("report.html"))
                && Files.notExists(directory.resolve(RunDirectory.FAILURE)); // its page says why
        return Html.of("<tr><td class=\"time\">%s</td><td><a href=\"/store/%s/%s\">%s</a></td>%s</tr>\n",
                TestDirectory.time(written(directory)), Html.link(store.path(directory)), report ? "report.html" : "",
                directory.getFileName(), cells.stream().map(cell -> Html.of("<td>%s</td>", cell)).toList());
    }

    /** When something was last written to a directory. */
    private static Instant written(Path directory) {
        try {
            return Files.getLastModifiedTime(directory).toInstant();
        } catch (IOException _) {
            return Instant.EPOCH;
        }
    }
}
