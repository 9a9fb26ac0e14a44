package gcounter.bench.tool.results;

import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.comparison.QualityGate;
import gcounter.services.flags.OptionRules;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The user's choice of what is compared, what fails, and what is listed. Immutable.
 *
 * @param by       the value of {@code --by}: a coordinate, perhaps with = and the reference; empty for the usual axes
 * @param excluded the values of {@code --exclude}
 * @param listsAll whether the summary has every comparison
 */
public record Criteria(String by, List<Pattern> excluded, QualityGate gate, boolean listsAll) {
    public static final Criteria USUAL = new Criteria("", QualityGate.USUAL);

    public Criteria(String by, QualityGate gate) {
        this(by, List.of(), gate, false);
    }

    /** Returns the name of the coordinate in {@link #by}. */
    public String coordinate() {
        return by.split("=", 2)[0].strip();
    }

    /** Returns the reference, if {@link #by} names it. */
    Optional<String> reference() {
        return Stream.of(by.split("=", 2)).skip(1).map(String::strip).findFirst();
    }

    /**
     * Returns whether a pattern occurs in a benchmark's name, or matches the end of "NAME PARAMETER=VALUE". So a part
     * of a name is enough, as with JMH's {@code -e}, but a value has to be complete: {@code size=10} does not exclude
     * {@code size=100}. A pattern can name one parameter, or {@code threads}.
     */
    public boolean excludes(ResultKey key) {
        return excluded.stream().anyMatch(pattern -> matches(pattern, key));
    }

    private static boolean matches(Pattern pattern, ResultKey key) {
        Stream<String> params = Stream.concat(key.params().keySet().stream(), Stream.of(ResultKey.THREADS.name()));
        Stream<String> names = params.map(param -> key.benchmark() + " " + param + "=" + key.param(param));
        return pattern.matcher(key.benchmark()).find() || names.anyMatch(name -> matchesTheEnd(pattern, name));
    }

    private static boolean matchesTheEnd(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text).useAnchoringBounds(false);
        return IntStream.range(0, text.length()).anyMatch(start -> matcher.region(start, text.length()).matches());
    }

    /**
     * Returns the scores that are not excluded.
     *
     * @throws OptionRules.InvalidOptionException if none is left
     */
    public List<Score> select(Results results) {
        List<Score> left = results.scores().stream().filter(score -> !excludes(score.key())).toList();
        OptionRules.require(!left.isEmpty(), "--exclude " + exclusions() + " leaves nothing of " + results.file()
                + "; use a narrower pattern");
        return left;
    }

    /** Returns the value of {@code --exclude}. */
    public String exclusions() {
        return excluded.stream().map(Pattern::pattern).collect(Collectors.joining(","));
    }
}
