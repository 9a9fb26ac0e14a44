package gcounter.maelstrom.web;

import com.google.common.primitives.Longs;
import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.run.RunDirectory;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.store.LiveLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Renders a sweep: its cells in the list, and its page. Each call reads the files again. */
record SweepView(TestIndex store, Path directory) {
    static boolean isSweep(Path directory) {
        return Files.exists(directory.resolve("grid.json"));
    }

    String link() {
        return "/store/" + Html.link(store.path(directory)) + "/";
    }

    /** Returns the progress, the state, and the result or the reason of a failure. */
    List<Html> cells() {
        Status status = status();
        return List.of(Html.of("<a href=\"%s\">%s</a>", link(), progress()),
                Html.of("<span class=\"state %s\">%s</span>", status.state.css(), status.state.label()),
                Html.of("%s", status.text.lines().findFirst().orElse("")));
    }

    Html banner() {
        Status status = status();
        return status.state.banner(progress() + ". " + status.text);
    }

    /** Returns nothing unless one of its tests is running. */
    Html card() {
        return points().filter(point -> !isDone(point)).flatMap(point -> store.attempt(point).stream())
                .filter(test -> test.state() == Entry.State.RUNNING).findFirst()
                .map(test -> store.card(test, "sweep " + directory.getFileName())).orElse(Html.NONE);
    }

    Html page(StoreFiles files) {
        Html report = Files.exists(directory.resolve("report.html"))
                ? Html.of("<p><a href=\"%sreport.html\">Open the report</a></p>\n", link()) : Html.NONE;
        List<Html> tests = points().flatMap(point -> store.attempt(point).map(test -> row(point, test)).stream())
                .toList();
        return Html.of("""
                <h1>Sweep %s</h1>
                %s%s%s<h2>Tests</h2>
                <div class="table"><table class="runs"><tbody>%s</tbody></table></div>
                <h2>Files</h2>
                %s""", directory.getFileName(), banner(), card(), report, tests, files.links(directory));
    }

    private Html row(Path point, Entry test) {
        return Html.of("""
                <tr data-key="%s"><td><a href="%s">%s</a></td><td class="state %s">%s</td>\
                <td><a href="/store/%s/output.txt">output</a></td><td>%s</td></tr>
                """, test.path(), test.link(), point.getFileName(), test.state().css(), test.state().label(),
                Html.link(store.path(point)), test.remark());
    }

    private Stream<Path> points() {
        return TestIndex.directories(directory).stream();
    }

    private static boolean isDone(Path point) {
        return Files.exists(point.resolve("results.json"));
    }

    /** A search and a budget leave the number of tests open. */
    private String progress() {
        JsonNode grid = LiveLog.parse(StoreFiles.text(directory.resolve("grid.json")));
        long done = points().filter(SweepView::isDone).count();
        long planned = grid.path("repetitions").longValue(0) * grid.path("series").size() * grid.path("rates").size();
        boolean isOpen = grid.has("find-knee") || grid.has("budget") || done > planned || planned == 0;
        return done + (isOpen ? "" : " of " + planned) + " done";
    }

    private record Status(Entry.State state, String text) {}

    /** A sweep that has ended has the worst verdict of its tests, but it is not valid by a part of them. */
    private Status status() {
        String failure = StoreFiles.text(directory.resolve(RunDirectory.FAILURE));
        if (!failure.isEmpty()) {
            return new Status(Entry.State.FAILED, failure);
        }
        if (isRunning()) {
            return new Status(Entry.State.RUNNING, "");
        }
        JsonNode results = LiveLog.parse(StoreFiles.text(directory.resolve("sweep.json")));
        boolean wasKilled = Files.exists(directory.resolve(RunDirectory.PROCESS)); // perhaps while it added rounds
        boolean isPartial = wasKilled || results.path("partial").booleanValue(false);
        Entry.State state = results.path("curves").valueStream().map(SweepView::verdict).reduce(Verdict::and)
                .map(worst -> Entry.State.of(isPartial ? worst.and(Verdict.UNKNOWN) : worst))
                .orElse(Entry.State.NO_RESULTS);
        return new Status(state, (isPartial ? "Partial. " : "") + result(results));
    }

    /** A killed sweep leaves its file, and a later process may get its id. */
    private boolean isRunning() {
        Path file = directory.resolve(RunDirectory.PROCESS);
        Instant written = Instant.ofEpochMilli(file.toFile().lastModified());
        return Optional.ofNullable(Longs.tryParse(StoreFiles.text(file))).flatMap(ProcessHandle::of)
                .flatMap(process -> process.info().startInstant()).filter(written::isAfter).isPresent();
    }

    private static Verdict verdict(JsonNode curve) {
        return curve.path("steps").valueStream().map(step -> Verdict.ofLabel(step.path("valid").asString("")))
                .reduce(Verdict.VALID, Verdict::and);
    }

    private static String result(JsonNode results) {
        String answers = results.path("answers").valueStream()
                .map(answer -> answer.asString("").replaceFirst("\\. .*", ".")).collect(Collectors.joining("; "));
        return !answers.isEmpty() ? answers : results.path("curves").valueStream()
                .map(curve -> curve.path("series").asString("") + ": " + knee(curve)).collect(Collectors.joining("; "));
    }

    /** Up to 1.14.0, the results do not say whether the true knee may be higher. */
    private static String knee(JsonNode curve) {
        JsonNode knee = curve.path("knee");
        if (curve.path("says").isString()) {
            return curve.path("says").asString("");
        }
        if (!knee.isNumber()) {
            return verdict(curve) == Verdict.VALID ? "no knee" : verdict(curve).remark();
        }
        List<JsonNode> fromKnee = curve.path("steps").valueStream()
                .dropWhile(step -> !step.path("rate").equals(knee)).toList();
        double achieved = fromKnee.isEmpty() ? Double.NaN : fromKnee.getFirst().path("achieved").asDouble(Double.NaN);
        boolean isLowerBound = curve.path("knee-is-lower-bound").asBoolean(fromKnee.size() == 1);
        return Numbers.format(achieved) + "/s" + (isLowerBound ? " at least" : "");
    }
}
