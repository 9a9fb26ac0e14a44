package gcounter.bench.tool.report;

import com.google.common.collect.ImmutableMap;
import gcounter.bench.tool.catalog.Pinning;
import gcounter.lab.report.Block;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Defines the words that a new reader can't guess, each where a report first uses it. One thread. */
final class Glossary {
    private static final Map<String, String> TERMS = ImmutableMap.<String, String>builder()
            .put("Flood", "as many requests as a node takes")
            .put("Mixed", "two reads for each add")
            .put("Cold", "a new node's first requests")
            .put("C2", "the JVM's optimising compiler, which the nodes' launchers turn off")
            .put("Hand-over", "handler threads pass adds to the flusher thread, without parsing and without a store")
            .put("no_groups", "no-groups-node, which lacks batching and so shows what batching gains")
            .put("Pinned", "a node has half of the processors (one core of two), on Linux with taskset")
            .put("Threads apart", Pinning.THREADS.clause())
            .put("Shared rounds", "those in which both sides ran. A ratio uses only these, and a mean all forks")
            .buildOrThrow();

    private final Map<String, String> undefined = new LinkedHashMap<>(TERMS);

    /** Returns the definitions of the terms in a text, except those that it has returned before. */
    Optional<Block> define(String text) {
        List<String> terms = undefined.keySet().stream().filter(term -> hasWord(text, term)).toList();
        if (terms.isEmpty()) {
            return Optional.empty();
        }
        String line = terms.stream().map(this::definition).collect(Collectors.joining(" "));
        terms.forEach(undefined::remove);
        return Optional.of(new Block.Footnote(line));
    }

    private static boolean hasWord(String text, String word) {
        return Pattern.compile("\\b" + Pattern.quote(word) + "\\b", Pattern.CASE_INSENSITIVE).matcher(text).find();
    }

    private String definition(String term) {
        return term + ": " + undefined.get(term) + ".";
    }
}
