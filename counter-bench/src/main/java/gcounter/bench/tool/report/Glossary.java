package gcounter.bench.tool.report;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import gcounter.bench.tool.catalog.Pinning;
import gcounter.lab.report.Block;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Defines the words that a new reader can't guess, each where a report first uses it. One thread. */
final class Glossary {
    private static final Map<String, String> PINNING = ImmutableMap.of(
            "Pinned", "a node has half of the processors (one core of two), on Linux with taskset",
            "Threads apart", Pinning.THREADS.clause());
    private static final Map<String, String> ALL = ImmutableMap.<String, String>builder()
            .put("Flood", "as many requests as a node takes")
            .put("Mixed", "two reads for each add")
            .put("Cold", "a new node's first requests")
            .put("C2", "the JVM's optimising compiler, which the nodes' launchers turn off")
            .put("Hand-over", "handler threads pass adds to the flusher thread, without parsing and without a store")
            .put("no_groups", "no-groups-node, which lacks batching and so shows what batching gains")
            .putAll(PINNING)
            .buildOrThrow();

    private final Map<String, String> undefined;

    private Glossary(Map<String, String> terms) {
        undefined = new LinkedHashMap<>(terms);
    }

    static Glossary ofAllTerms() {
        return new Glossary(ALL);
    }

    static Glossary ofPinning() {
        return new Glossary(PINNING);
    }

    /** Returns the definitions of the terms in a text, except those that it has returned before. */
    Optional<Block> define(String text) {
        String words = Ascii.toLowerCase(text);
        List<String> terms =
                undefined.keySet().stream().filter(term -> words.contains(Ascii.toLowerCase(term))).toList();
        if (terms.isEmpty()) {
            return Optional.empty();
        }
        String line = terms.stream().map(this::definition).collect(Collectors.joining(" "));
        terms.forEach(undefined::remove);
        return Optional.of(new Block.Footnote(line));
    }

    private String definition(String term) {
        return term + ": " + undefined.get(term) + ".";
    }
}
