package gcounter.maelstrom.sweep;

import gcounter.lab.comparison.Axis;
import gcounter.lab.experiment.Builds;
import gcounter.lab.experiment.RevisionPair;
import gcounter.lab.experiment.Variant;
import gcounter.lab.profile.Profile;
import gcounter.lab.program.Conditions;
import gcounter.lab.program.JvmOptions;
import gcounter.lab.program.NodeBuild;
import gcounter.lab.program.NodeCheck;
import gcounter.lab.program.ProgramFiles;
import gcounter.lab.program.Revision;
import gcounter.lab.run.Fingerprint;
import gcounter.lab.run.Provenance;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The plan of a sweep: every series at every rate, or at the rates that a search for its knee picks. Immutable.
 *
 * @param rates       in rising order; a search has only the rate at which it starts
 * @param repetitions the number of rounds; in a search, how often the rates next to the knee are tested
 * @param mostP99     a search's bound on the 99th percentile latency, in milliseconds; NaN without a search
 * @param flags       the flags that all tests share
 * @param maelstrom   the launcher of Jepsen's Maelstrom; null if the workbench runs the tests
 */
public record Grid(List<Series> series, List<Double> rates, int repetitions, double mostP99, List<String> flags,
                   Path maelstrom) {
    boolean isUnderJepsen() {
        return maelstrom != null;
    }

    boolean isSearch() {
        return !Double.isNaN(mostP99);
    }

    boolean hasOneRate() {
        return rates.size() == 1 && !isSearch();
    }

    /** Returns whether series are compared at the same rates. */
    public boolean compares() {
        return series.size() > 1 && !isSearch();
    }

    /** Returns whether each test draws its own flame graphs. */
    public boolean profilesEachTest(Profile profile) {
        return flags.contains("--profile=" + profile);
    }

    String label(Series one) {
        return one.label(series);
    }

    /** Returns the series that have turned out to run the same program as their reference, each with the reason. */
    Map<Series, String> duplicates(Map<Point, TestFigures> tests) {
        Map<Series, String> reasons = new LinkedHashMap<>();
        for (Series one : series) {
            Series reference = one.reference(series);
            TestFigures own = tests.get(point(one, rates.getFirst(), 0));
            TestFigures theirs = tests.get(point(reference, rates.getFirst(), 0));
            if (compares() && own != null && theirs != null) {
                IgnoredChoice.of(one, own, reference, theirs).ifPresent(reason -> reasons.put(one, reason));
            }
        }
        return reasons;
    }

    /** Returns the axis whose variants are the labels of the series. A duplicate is compared with nothing. */
    Axis axis(Map<Point, TestFigures> tests) {
        Map<String, String> references = new LinkedHashMap<>();
        series.forEach(one -> references.put(label(one), label(one.reference(series))));
        duplicates(tests).keySet().forEach(one -> references.put(label(one), label(one)));
        List<String> labels = List.copyOf(references.keySet());
        return Axis.along(List.of(SeriesMeasurement.SERIES)).comparing(labels, references::get);
    }

    /** Returns the planned tests, round by round. */
    public List<Point> points() {
        return IntStream.range(0, repetitions).boxed().flatMap(round -> rates.stream()
                .flatMap(rate -> series.stream().map(one -> point(one, rate, round)))).toList();
    }

    /** @param round from 0 on; may lie beyond the planned rounds */
    Point point(Series one, double rate, int round) {
        int place = (round * rates.size() + rates.indexOf(rate)) * series.size() + series.indexOf(one);
        return new Point(place, one, one.label(series), rate, round + 1);
    }

    /** Returns the tests of a series at a rate, up to the first round that has not finished. */
    List<TestFigures> rounds(Series one, double rate, Map<Point, TestFigures> finished) {
        return Stream.iterate(0, round -> round + 1).map(round -> finished.get(point(one, rate, round)))
                .takeWhile(Objects::nonNull).toList();
    }

    /** Returns the programs that have to stay the same, with the scripts and settings among their arguments. */
    Fingerprint programs() {
        Fingerprint programs = isUnderJepsen() ? Fingerprint.NONE.with("Maelstrom", maelstrom) : Fingerprint.NONE;
        boolean areSeveral = series.stream().map(one -> List.of(one.name(), one.variant().revision()))
                .distinct().count() > 1;
        for (Series one : series) {
            String side = (one.name() + " " + one.variant().name()).strip();
            for (Path file : ProgramFiles.withInputs(one.bin(), one.arguments())) {
                programs = programs.with(areSeveral ? side : "", file);
            }
            programs = programs.withJvm(JvmOptions.ofANode(one.variant().options()));
        }
        return programs;
    }

    /** Returns a refusal if a series would not run what it names. The grid must be built. */
    public Optional<String> refusal() throws InterruptedException {
        record Launch(Path bin, Variant variant) {}

        Path nodesDirectory = Path.of(System.getProperty("java.io.tmpdir"));
        List<Launch> launches = series.stream().map(one -> new Launch(one.bin(), one.variant())).distinct().toList();
        for (Launch launch : launches) {
            Optional<String> reason = NodeCheck.uselessOptions(launch.bin(), launch.variant().jvm(), nodesDirectory);
            if (reason.isPresent()) {
                return reason;
            }
        }
        return Optional.empty();
    }

    /** Returns the conditions under which a test of a series would run now. */
    Conditions conditions(Series one) throws InterruptedException {
        return Conditions.of(one.bin(), one.variant().jvm(), System.getenv())
                .with("maelstrom-hash", isUnderJepsen() ? ProgramFiles.of(maelstrom).hash() : "");
    }

    /**
     * Returns the means to build the revisions among the series.
     *
     * @param commits what the revisions of a resumed sweep stand for
     */
    public Builds builds(Map<String, String> commits, Consumer<String> console) {
        return new Builds(series.stream().map(Series::variant).toList(), commits, console);
    }

    /** Builds the revisions, or the jars in their clones, and returns the grid with their programs. */
    public Grid built(Builds builds) throws IOException, InterruptedException, Revision.BuildException {
        List<Series> built = new ArrayList<>();
        for (Series one : series) {
            Series placed = builds.program(one.bin(), one.variant()).map(one::with).orElse(one);
            NodeBuild.update(placed.bin(), placed.arguments());
            built.add(placed);
        }
        return new Grid(built, rates, repetitions, mostP99, flags, maelstrom);
    }

    /** Returns what each series is, by its label. */
    public Map<String, Provenance> provenance(Builds builds)
            throws IOException, InterruptedException, Revision.BuildException {
        Map<String, Provenance> all = new LinkedHashMap<>();
        for (Series one : series) {
            Series reference = one.reference(series);
            String program = (one.bin() + " " + String.join(" ", one.arguments())).strip();
            all.put(label(one),
                    builds.provenance(one.bin(), one.variant(), reference.variant()).withProgram(program));
        }
        return all;
    }

    /** Returns a refusal if a series can see none of the edits between two revisions. The grid must be built. */
    public Optional<String> unseenEdits(Map<String, Provenance> provenance) {
        List<RevisionPair> pairs = new ArrayList<>();
        for (Series one : series) {
            Series reference = one.reference(series);
            String sides = "'" + label(one) + "' and '" + label(reference) + "'";
            pairs.add(new RevisionPair(sides, one.bin(), reference.bin(), provenance.get(label(one)).changedFiles()));
        }
        return RevisionPair.unseenEdits(pairs);
    }

    /** Returns the content of {@code grid.json}, which identifies the sweep. */
    Map<String, Object> results() {
        Map<String, Object> results = new LinkedHashMap<>();
        results.put("series", series.stream().collect(Collectors.toMap(one -> one.label(series),
                Function.identity(), (one, other) -> one, LinkedHashMap::new)));
        results.put("rates", rates);
        results.put("repetitions", repetitions);
        if (isSearch()) {
            results.put("find-knee", mostP99);
        }
        results.put("flags", flags);
        if (isUnderJepsen()) {
            results.put("maelstrom", maelstrom.toString());
        }
        return results;
    }
}
