package gcounter.maelstrom.web;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.store.LiveLog;
import gcounter.maelstrom.store.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Renders the lists of sweeps and benchmark runs. They are short, so they have no cache and no paging. */
record OtherRuns(TestIndex store) {
    List<Html> html() {
        return List.of(
                table(TestIndex.SWEEPS, "Sweeps", List.of("when (UTC)", "sweep", "tests", "result"), this::sweep),
                table(TestIndex.BENCHMARKS, "Benchmarks", List.of("when (UTC)", "run", "command"), this::benchmark));
    }

    private Html table(String kind, String heading, List<String> columns, Function<Path, Html> row) {
        List<Html> rows = TestIndex.directories(store.root().resolve(kind)).stream()
                .sorted(Comparator.comparing(OtherRuns::written).reversed()).map(row).toList();
        return rows.isEmpty() ? Html.NONE : Html.of("""
                <h2>%s</h2>
                <div class="table"><table><thead><tr>%s</tr></thead><tbody>
                %s</tbody></table></div>
                """, heading, columns.stream().map(column -> Html.of("<th>%s</th>", column)).toList(), rows);
    }

    private Html sweep(Path sweep) {
        List<Path> points = TestIndex.directories(sweep);
        long done = points.stream().filter(point -> Files.exists(point.resolve("results.json"))).count();
        JsonNode results = read(sweep.resolve("sweep.json"));
        String answers = results.path("answers").valueStream()
                .map(answer -> answer.asText().replaceFirst("\\. .*", ".")).collect(Collectors.joining(" "));
        String knees = results.path("curves").valueStream()
                .map(curve -> curve.path("series").asText() + ": " + knee(curve)).collect(Collectors.joining("; "));
        return row(sweep, List.of(done + " of " + points.size() + " done", answers.isEmpty() ? knees : answers));
    }

    /** Where the last rate is the knee, the true one may be higher. */
    private static String knee(JsonNode curve) {
        JsonNode knee = curve.path("knee");
        JsonNode last = curve.path("steps").path(curve.path("steps").size() - 1).path("rate");
        return curve.path("says").isTextual() ? curve.path("says").asText() : !knee.isNumber() ? "no knee"
                : Numbers.format(knee.asDouble()) + "/s" + (knee.equals(last) ? " at least" : "");
    }

    private Html benchmark(Path run) {
        return row(run, List.of(read(run.resolve("results.environment.json")).path("command").asText()));
    }

    private Html row(Path directory, List<String> cells) {
        boolean report = Files.exists(directory.resolve("report.html"));
        return Html.of("<tr><td class=\"time\">%s</td><td><a href=\"/store/%s/%s\">%s</a></td>%s</tr>\n",
                TestDirectory.time(written(directory)), Html.link(store.path(directory)), report ? "report.html" : "",
                directory.getFileName(), cells.stream().map(cell -> Html.of("<td>%s</td>", cell)).toList());
    }

    /** When something was last written to a directory. */
    private static Instant written(Path directory) {
        try {
            return Files.getLastModifiedTime(directory).toInstant();
        } catch (IOException e) {
            return Instant.EPOCH;
        }
    }

    private static JsonNode read(Path file) {
        try {
            return LiveLog.parse(Files.readString(file));
        } catch (IOException e) {
            return LiveLog.parse("");
        }
    }
}
