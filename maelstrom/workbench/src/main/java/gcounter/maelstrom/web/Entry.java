package gcounter.maelstrom.web;

import com.google.common.collect.Maps;
import gcounter.lab.document.Page;
import gcounter.lab.document.text.Html;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.console.LiveFile;
import gcounter.maelstrom.report.ResultFigure;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.LiveLog;
import gcounter.maelstrom.store.NotATestException;
import gcounter.maelstrom.store.StoredResults;
import gcounter.maelstrom.store.TestDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A stored or running test, with the data that the list shows. Immutable.
 *
 * @param path     its directory relative to the store, with slashes
 * @param time     when it began, or its directory's name if that is not a time
 * @param remark   why it is not valid or has no verdict, or an empty string
 * @param node     the node's program and its arguments
 * @param options  its options, by name
 * @param figures  every figure; NaN if the test did not measure it
 * @param faults   the number of faults of each kind, as text
 */
record Entry(String path, String time, State state, String remark, String node, Map<String, String> options,
             Map<ResultFigure, Double> figures, String faults) {
    /** The verdict of a test, or the reason why it has none. */
    enum State {
        RUNNING("running"),
        VALID(Verdict.VALID.remark()),
        INVALID(Verdict.INVALID.remark()),
        UNKNOWN(Verdict.UNKNOWN.remark()),
        /** It could not run to its end, and the reason is known. */
        FAILED("failed"),
        /** It was interrupted. */
        NO_RESULTS("no results"),
        /** The results can't be read. */
        DAMAGED("damaged");

        private final String label;

        State(String label) {
            this.label = label;
        }

        static State of(Verdict verdict) {
            return valueOf(verdict.name());
        }

        String label() {
            return label;
        }

        /** The CSS class that gives it its colour. */
        String css() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** The box in which every page shows how a test, a sweep or a command stands, and why. */
        Html banner(String reason) {
            return Page.verdictBox(css(), label, reason.strip());
        }
    }

    /** @param file the results of a test that has ended */
    static Entry ended(String path, Path file) {
        try {
            StoredResults stored = StoredResults.read(file, file.getFileName().toString());
            return of(path, State.of(stored.results().valid()), stored.reason(), stored);
        } catch (NotATestException e) {
            return of(path, State.DAMAGED, e.getMessage(), StoredResults.NONE);
        } catch (RuntimeException e) { // whatever one file holds, the other tests have to be listed
            return of(path, State.DAMAGED, file.getFileName() + " can't be read: " + e, StoredResults.NONE);
        }
    }

    /** @param directory the directory of a test without results */
    static Entry unfinished(String path, Path directory) {
        StoredResults options = StoredResults.ofUnfinished(directory);
        if (!LiveLog.isOver(directory)) {
            return of(path, State.RUNNING, "", options);
        }
        String reason = LiveLog.last(directory).path(LiveFile.END).asString("");
        return reason.isEmpty() ? of(path, State.NO_RESULTS, "it was interrupted", options)
                : of(path, State.FAILED, reason, options);
    }

    private static Entry of(String path, State state, String remark, StoredResults stored) {
        TestResults results = stored.results();
        String time = TestDirectory.time(path.substring(path.lastIndexOf('/') + 1));
        String node = results.test() == null ? "" : results.test().program();
        Map<ResultFigure, Double> figures = Maps.toMap(List.of(ResultFigure.values()), figure -> figure.of(results));
        return new Entry(path, time, state, remark, node, inEffect(stored.options()), figures, results.faultCounts());
    }

    /** Leaves out the options {@code loss} and {@code duplicate}, unless the test has the fault of that name. */
    private static Map<String, String> inEffect(Map<String, String> options) {
        Map<String, String> inEffect = new TreeMap<>(options);
        Stream.of(FaultKind.LOSS, FaultKind.DUPLICATE).map(FaultKind::toString)
                .filter(fault -> !options.getOrDefault("nemesis", "").contains(fault)).forEach(inEffect::remove);
        return inEffect;
    }

    Html banner() {
        return state.banner(remark);
    }

    String link() {
        return "/test/" + Html.link(path);
    }

    double figure(ResultFigure figure) {
        return figures.get(figure);
    }

    /**
     * Whether its text contains all of these lower-case words. All tests have the same names of options. So a name
     * matches only with its value, as in {@code latency=10}, or if the list shows it.
     *
     * @param unusualOptions those that the list shows
     */
    boolean matches(String[] words, String unusualOptions) {
        String text = String.join(" ", path, time, state.label, remark, node, unusualOptions, faults,
                String.join(" ", options.values())).toLowerCase(Locale.ROOT);
        String settings = options.toString().toLowerCase(Locale.ROOT);
        return Stream.of(words).allMatch(word -> text.contains(word) || word.contains("=") && settings.contains(word));
    }
}
