package gcounter.bench.tool.runner;

import com.google.common.collect.Lists;
import gcounter.bench.tool.catalog.Baselines;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.document.text.ShortList;
import gcounter.lab.experiment.RevisionPair;
import gcounter.lab.experiment.Variant;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/**
 * Finds the reasons why a run would not measure the revisions that it names. Inside one JVM, a revision supplies only
 * the node's classes, and all others are today's. Immutable.
 */
public final class RevisionCheck {
    private static final String NODE = "gcounter/node/";
    private static final String SOURCES = "counter-bench/src/main/java/";
    /** A class file has the names of all classes that it uses as plain text. */
    private static final Pattern CLASS = Pattern.compile("gcounter/(?:node|bench)/[\\w/$]+");

    private final List<BuiltVariant> variants;
    private final List<Trial> trials;

    /** @param experiment one whose variants are built */
    public RevisionCheck(Experiment experiment) {
        variants = experiment.variants();
        trials = experiment.trials().stream().filter(one -> one.variant().counter() != null).toList();
    }

    /** Returns why a side inside one JVM would run today's code in place of its own. */
    public Optional<String> mixedCode() throws IOException {
        for (Trial one : trials) {
            Optional<String> reason = one.isWholeNode() ? Optional.empty() : mixedCode(one);
            if (reason.isPresent()) {
                return reason;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> mixedCode(Trial one) throws IOException {
        String benchmark = one.owner().getName().replace('.', '/');
        String benchmarksPackage = SOURCES + benchmark.substring(0, benchmark.lastIndexOf('/') + 1);
        List<String> edits = changedFiles(one).stream().filter(file -> file.startsWith(benchmarksPackage)).toList();
        if (isBaseline(one.resultKey()) && !edits.isEmpty()) {
            return Optional.of("--rev replaces only the node's classes in " + one.resultKey().name() + ", so all sides"
                    + " would run today's " + ShortList.of(edits) + "; to measure an edit to a baseline, run the"
                    + " benchmark before and after it, and use bench compare");
        }
        Set<String> missing = new TreeSet<>();
        addUsedClasses(benchmark, missing);
        try (ZipFile jar = new ZipFile(one.variant().jar().toFile())) {
            missing.removeIf(name -> !name.startsWith(NODE) || jar.getEntry(name + ".class") != null);
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(one.resultKey().name() + " uses classes that the"
                + " revision '" + one.variant().name() + "' lacks: " + ShortList.of(missing) + ". Compare the"
                + " revisions in a benchmark of a whole node, such as NodeBenchmark");
    }

    /** The parser {@code scanner} is no baseline, because it is the node's own. */
    private static boolean isBaseline(ResultKey key) {
        return !key.isProduct() && !Baselines.isOwnOption(key.param(key.description().baselines().param()));
    }

    /** Follows the benchmarks' classes, but not the node's, because each revision has all that its own need. */
    private static void addUsedClasses(String name, Set<String> used) throws IOException {
        try (InputStream file = RevisionCheck.class.getResourceAsStream("/" + name + ".class")) {
            if (file != null && used.add(name) && !name.startsWith(NODE)) {
                String text = new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
                for (MatchResult other : CLASS.matcher(text).results().toList()) {
                    addUsedClasses(other.group(), used);
                }
            }
        }
    }

    /** Returns a refusal if a case can see none of the edits between two revisions. */
    public Optional<String> unseenEdits() throws IOException {
        List<String> names = Lists.transform(variants, BuiltVariant::name);
        List<RevisionPair> pairs = new ArrayList<>();
        for (Trial one : trials) {
            BuiltVariant reference = variants.get(Variant.referenceOf(variants.indexOf(one.variant()), names));
            Trial other = new Trial(one.benchmark(), one.mode(), one.params(), reference);
            String sides = "'" + one.variant().name() + "' and '" + reference.name() + "'";
            pairs.add(new RevisionPair(sides, program(one), program(other), changedFiles(one)));
        }
        return RevisionPair.unseenEdits(pairs);
    }

    private static Path program(Trial one) throws IOException {
        return one.isWholeNode() ? one.node().program() : one.variant().jar();
    }

    private static List<String> changedFiles(Trial one) {
        return one.variant().provenance().changedFiles();
    }
}
