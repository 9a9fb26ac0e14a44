package gcounter.bench.tool.readme;

import gcounter.bench.tool.catalog.PictureRow;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.services.flags.OptionRules;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rewrites the tables of figures in the repository's Markdown files. Each table stands between the lines
 * {@code <!-- figures: NAME -->} and {@code <!-- end -->}. Main thread.
 */
public final class Readmes {
    /** The directory of the committed results. */
    public static final String RESULTS = "counter-bench/results";

    private static final int DEPTH = 4;
    /** These directories may hold copies of the pages. */
    private static final Pattern NOT_SOURCES = Pattern.compile("(^|/)(target|store|\\.[^/]+)/");
    private static final Pattern FIGURES =
            Pattern.compile("(?ms)^<!-- figures: (\\S+) -->$(.*?)(^<!-- end -->$|^<!-- figures: |\\z)");

    private final Path plots;
    private final Map<Path, List<FigureTable>> quoted = new TreeMap<>();

    /** Finds and checks the markers, so that a mistake shows before anything is measured. */
    public Readmes(Path home) throws IOException {
        plots = home.toAbsolutePath().resolve(RESULTS).resolve("plots");
        if (!Files.exists(home.resolve("README.md"))) {
            return; // not a repository: a jar that was copied elsewhere must not rewrite the files around it
        }
        try (Stream<Path> files = Files.find(home, DEPTH, (file, attributes) -> isPage(home.relativize(file)))) {
            for (Path file : files.toList()) {
                for (MatchResult marker : FIGURES.matcher(Files.readString(file)).results().toList()) {
                    if (!marker.group(3).contains("end")) {
                        throw new IOException(file + ": the figures \"" + marker.group(1)
                                + "\" have no end: put a line <!-- end --> behind their table");
                    }
                    quoted.computeIfAbsent(file, _ -> new ArrayList<>())
                            .add(table(marker.group(1)).orElseThrow(() -> new IOException(
                                    file + " has figures called " + unknown(marker.group(1)))));
                }
            }
        }
    }

    private static boolean isPage(Path relative) {
        return relative.toString().endsWith(".md") && !NOT_SOURCES.matcher(relative.toString()).find();
    }

    private static Optional<FigureTable> table(String name) {
        return Stream.of(FigureTable.values()).filter(table -> table.toString().equals(name)).findFirst();
    }

    private static String unknown(String name) {
        return '"' + name + "\", which is none of " + List.of(FigureTable.values());
    }

    /** Returns the tables with these names, or all that the manual quotes if there are no names. */
    public List<FigureTable> tables(List<String> names) throws IOException {
        List<FigureTable> named = names.stream().map(name -> table(name).orElseThrow(
                () -> new OptionRules.InvalidOptionException("--table is " + unknown(name)))).distinct().toList();
        if (quoted.isEmpty()) {
            throw new IOException("no page has a line <!-- figures: NAME --> to put a table behind");
        }
        return named.isEmpty() ? quotedTables() : named;
    }

    private List<FigureTable> quotedTables() {
        return quoted.values().stream().flatMap(List::stream).distinct().toList();
    }

    /**
     * Rewrites these tables, and prints the files that changed. It prints a table that no page quotes. It changes
     * nothing if one can't be drawn.
     */
    public void draw(List<FigureTable> tables, List<Results> results, PrintStream out) throws IOException {
        Map<Path, String> texts = new TreeMap<>();
        for (Path file : quoted.keySet()) {
            Path plotsFromPage = file.toAbsolutePath().getParent().relativize(plots);
            String text = Files.readString(file);
            for (FigureTable table : tables) {
                String drawn = "<!-- figures: " + table + " -->\n"
                        + new TableMarkdown(table, results).render(plotsFromPage) + "<!-- end -->";
                text = FIGURES.matcher(text).replaceAll(marker ->
                        marker.group(1).equals(table.toString()) ? Matcher.quoteReplacement(drawn) : "$0");
            }
            texts.put(file, Origins.hideRepeats(text));
        }
        for (FigureTable table : tables) {
            if (!quotedTables().contains(table)) {
                out.print(new TableMarkdown(table, results).render(Path.of(RESULTS, "plots")));
            }
        }
        for (SpeedPicture picture : List.of(SpeedPicture.LARGE, SpeedPicture.SMALL)) {
            if (tables.contains(picture.table())) {
                List<Score> scores = picture.table().scores(results);
                picture.write(scores, plots);
                for (PictureRow row : picture.missingRows(scores)) {
                    out.println("Not measured, so left out of the picture " + picture.table() + ": " + row.describe());
                }
            }
        }
        for (Map.Entry<Path, String> text : texts.entrySet()) {
            if (!text.getValue().equals(Files.readString(text.getKey()))) {
                out.println("Drawn anew: " + Files.writeString(text.getKey(), text.getValue()));
            }
        }
    }
}
