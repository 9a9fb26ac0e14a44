package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.console.LiveFile;
import gcounter.maelstrom.report.ResultFigure;
import gcounter.maelstrom.store.LiveLog;
import gcounter.maelstrom.store.NotATestException;
import gcounter.maelstrom.store.StoredResults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Renders the page of one test: live charts while it runs, and its report or its figures afterwards. */
final class TestPage {
    private final StoreFiles files;
    private final Path directory;
    private final Entry entry;

    TestPage(TestIndex store, StoreFiles files, Path directory) {
        this.files = files;
        this.directory = directory;
        this.entry = store.entry(directory);
    }

    String title() {
        return entry.time() + " " + entry.node();
    }

    Html html() {
        String path = Html.link(entry.path());
        boolean hasReport = Files.exists(directory.resolve("report.html"))
                && entry.state() != Entry.State.RUNNING;
        return Html.of("""
                <h1>%s</h1>
                <p class="state %s" id="state"><strong>%s</strong>%s%s</p>
                %s<h2>Files</h2>
                %s""", title(), entry.state().css(), entry.state().label(),
                entry.remark().isEmpty() ? "" : ": " + entry.remark(), rate(),
                hasReport ? report(path) : List.of(results(), live(path)), files.links(directory));
    }

    private String rate() {
        double throughput = entry.figure(ResultFigure.THROUGHPUT);
        return Double.isNaN(throughput) ? "" : "; " + Numbers.format(throughput) + " of "
                + Numbers.format(entry.figure(ResultFigure.ASKED_RATE)) + " operations/s";
    }

    private static Html report(String path) {
        return Html.of("""
                <p><a href="/store/%1$s/report.html">Open the report on its own page</a></p>
                <iframe class="report" title="report" sandbox="allow-scripts" src="/store/%1$s/report.html"></iframe>
                """, path);
    }

    /** The reason for the verdict, and the figures. Empty if there are no results. */
    private Html results() {
        StoredResults stored;
        try {
            stored = StoredResults.read(StoredResults.file(directory), "");
        } catch (NotATestException _) {
            return Html.NONE; // the state says why
        }
        List<Html> figures = new ArrayList<>();
        StatsResult stats = stored.results().stats();
        if (stats != null) {
            figures.add(figure("ok", Numbers.format(stats.okCount())));
            figures.add(figure("failed", Numbers.format(stats.failCount())));
            figures.add(figure("in doubt", Numbers.format(stats.infoCount())));
        }
        Stream.of(ResultFigure.values()).filter(figure -> !Double.isNaN(entry.figure(figure)))
                .forEach(figure -> figures.add(figure(figure.heading(), figure.text(entry.figure(figure)))));
        return Html.of("<p>%s</p>\n<dl class=\"figures\" id=\"results\">%s</dl>\n", stored.reason(), figures);
    }

    private static Html figure(String name, String value) {
        return Html.of("<div><dt>%s</dt><dd>%s</dd></div>", name, value);
    }

    /** The element in which {@code web.js} draws the live charts. */
    private Html live(String path) {
        if (entry.state() != Entry.State.RUNNING && !Files.exists(directory.resolve(LiveFile.NAME))) {
            return Html.NONE;
        }
        ObjectNode colors = JsonNodeFactory.instance.objectNode();
        for (FaultKind kind : FaultKind.values()) {
            colors.put(kind.toString(), kind.color());
        }
        return Html.of("""
                <div id="live" data-stream="/stream/%1$s" data-main="/main/%1$s" data-over="%2$s" \
                data-fault-colors="%3$s">\
                <noscript>The curves need JavaScript.</noscript></div>
                """, path, LiveLog.isOver(directory), colors);
    }
}
