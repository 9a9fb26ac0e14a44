package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.Numbers;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the filtered, sorted list of tests for one request. Running tests come first. */
final class ListView {
    private static final int ROWS = 100;
    /** Options that have their own column, or are of no use in the list. */
    private static final Set<String> NOT_SHOWN = Set.of("bin", "arguments", "seed", "rate", "workload");

    private final TestIndex store;
    private final Query query;
    private final List<Entry> all;

    ListView(TestIndex store, Query query) {
        this.store = store;
        this.query = query;
        this.all = store.entries();
    }

    Html html() {
        String[] words = query.get("q").toLowerCase(Locale.ROOT).strip().split("\\s+");
        String state = query.get("state");
        Map<String, String> usual = usual();
        List<Entry> found = all.stream().filter(entry -> (state.isEmpty() || entry.state().label().equals(state))
                && entry.matches(words, differing(entry, usual))).toList();
        List<Entry> sorted = Column.sort(found, query.get("sort"), !query.get("order").equals("up"));
        int pages = Math.max(1, (sorted.size() + ROWS - 1) / ROWS);
        int page = Math.min(pages, query.get("page").matches("\\d{1,6}") ? Integer.parseInt(query.get("page")) : 1);
        int from = Math.max(0, page - 1) * ROWS;
        return Html.of("""
                %s
                <div class="table"><table class="tests"><thead><tr><th></th>%s</tr></thead><tbody>
                %s</tbody></table></div>
                <p class="pages">%s of %s tests%s%s%s</p>
                """, cards(), Column.ALL.stream().map(this::heading).toList(),
                sorted.subList(from, Math.min(sorted.size(), from + ROWS)).stream().map(entry -> row(entry, usual))
                        .toList(),
                Numbers.format(found.size()), Numbers.format(all.size()),
                pages > 1 ? ", page " + page + " of " + pages : "",
                page > 1 ? turn("newer", page - 1) : "", page < pages ? turn("older", page + 1) : "");
    }

    private Html turn(String label, int page) {
        return Html.of(" <a data-key=\"%1$s\" href=\"?%2$s\">%1$s</a>", label,
                query.with("page", Integer.toString(page)).text());
    }

    private List<Html> cards() {
        Stream<Html> ofTests = all.stream().filter(entry -> entry.state() == Entry.State.RUNNING)
                .map(entry -> store.card(entry, "running"));
        Stream<Html> ofSweeps = TestIndex.directories(store.root().resolve(TestIndex.SWEEPS)).stream()
                .map(sweep -> new SweepView(store, sweep).card());
        return Stream.concat(ofTests, ofSweeps).toList();
    }

    private Html heading(Column column) {
        boolean current = query.get("sort").equals(column.name());
        boolean up = query.get("order").equals("up");
        String link = query.with("sort", column.name()).with("order", current && !up ? "up" : "").with("page", "")
                .text();
        return Html.of("<th class=\"%s\"%s>%s</th>", column.isNumeric() ? "n" : "",
                current ? Html.of(" aria-sort=\"%s\"", up ? "ascending" : "descending") : "",
                column.order() == null ? column.heading() : Html.of("<a href=\"?%s\">%s%s</a>", link, column.heading(),
                        !current ? "" : up ? " ↑" : " ↓"));
    }

    private Html row(Entry entry, Map<String, String> usual) {
        Column.Row row = new Column.Row(entry, differing(entry, usual), Sparkline.of(store.rates(entry)), files(entry));
        return Html.of("""
                <tr data-key="%1$s" class="%2$s">\
                <td><input type="checkbox" name="t" form="compare" value="%1$s" aria-label="compare %1$s"></td>%3$s</tr>
                """, entry.path(), entry.state().css(), Column.ALL.stream().map(column -> column.html(row)).toList());
    }

    private List<Html> files(Entry entry) {
        return List.of(link(entry, "report.html", "report"), link(entry, "node-logs/", "logs"),
                link(entry, "history.jsonl", "history"));
    }

    private Html link(Entry entry, String file, String label) {
        return Files.exists(store.root().resolve(entry.path()).resolve(file))
                ? Html.of("<a href=\"/store/%s/%s\">%s</a> ", Html.link(entry.path()), file, label) : Html.NONE;
    }

    /** The most common value of each option. */
    private Map<String, String> usual() {
        Map<String, Map<String, Long>> counts = new HashMap<>();
        all.forEach(entry -> entry.options().forEach((name, value) ->
                counts.computeIfAbsent(name, key -> new HashMap<>()).merge(value, 1L, Long::sum)));
        return counts.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, option -> option.getValue()
                .entrySet().stream().max(Map.Entry.<String, Long>comparingByValue()
                        .thenComparing(Map.Entry::getKey)).map(Map.Entry::getKey).orElse("")));
    }

    private static String differing(Entry entry, Map<String, String> usual) {
        return entry.options().entrySet().stream()
                .filter(option -> !NOT_SHOWN.contains(option.getKey())
                        && !option.getValue().equals(usual.get(option.getKey())))
                .map(option -> option.getKey() + " " + option.getValue()).collect(Collectors.joining(", "));
    }
}
