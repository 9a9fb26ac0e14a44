package gcounter.bench.tool.catalog;

import com.google.common.primitives.Doubles;
import gcounter.lab.document.text.Numbers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The definition of one section of the report, such as "The node's CPU time in a flood". A question selects the results
 * of one benchmark, and names the figures in which the product is compared with its baselines. {@link Questions} lists
 * the predefined questions. Immutable.
 *
 * @param id      the file name of the section's plot
 * @param label   the question's name in the overview, without the quantity; {@code %s} stands for a case, and
 *     <code>{store}</code> for the store's round trip
 * @param figures the figures to compare; if there are several, such as p50 and p99, each figure is one case
 * @param unit    the JMH unit to which the figures are converted; empty to keep the measured unit
 */
public record Question(String id, String heading, String label, Description benchmark, List<String> figures,
        String unit, Cases cases) {
    private static final Pattern PARAM = Pattern.compile("\\{(\\w+)}");

    /**
     * Selects and names the cases of a question. A case is one combination of parameter values.
     *
     * @param name      the template for a case's name, such as <code>{threads} handlers</code>
     * @param only      the parameter values that a result must have to belong to the question
     * @param headlines the parameter values of the main cases, most important first. A run gives these cases extra
     *     rounds first, and the section's summary describes one of them.
     */
    public record Cases(String name, Map<String, String> only, List<Map<String, String>> headlines) {
        /** For a question that does not name its cases by parameters. Every result is a headline. */
        static final Cases ONE = named("").headline(Map.of());

        static Cases named(String name) {
            return new Cases(name, Map.of(), List.of());
        }

        Cases where(String param, String value) {
            Map<String, String> all = new HashMap<>(only);
            all.put(param, value);
            return new Cases(name, Map.copyOf(all), headlines);
        }

        Cases headline(Map<String, String> params) {
            return new Cases(name, only, Stream.concat(headlines.stream(), Stream.of(params)).toList());
        }
    }

    /** Creates a question for a result that no predefined question covers, for example after JMH's {@code -bm}. */
    public static Question about(ResultKey key, String figure, String name) {
        List<String> figures = key.isSampled() && Questions.TAIL.contains(figure) ? Questions.TAIL : List.of(figure);
        String detail = key.description().counter(figure).map(AuxCounter::meaning).orElse(key.mode());
        String heading = name + " (" + detail + ")";
        String id = key.fileName() + "-" + key.threads() + "-" + figure;
        return new Question(id, heading, name, key.description(), figures, "",
                Cases.named("").where("mode", key.mode()));
    }

    public Baselines baselines() {
        return benchmark.baselines();
    }

    /** Returns the baselines with which the section starts, whoever wins, because the manual quotes them. */
    public List<String> leadingBaselines() {
        if (benchmark.equals(Catalog.STORE)) {
            return List.of("no_groups", "mutex");
        }
        return baselines().equals(Baselines.NODES) ? List.of("mutex") : List.of();
    }

    /** Returns whether a result belongs to this question. */
    public boolean asks(ResultKey key) {
        return key.description().equals(benchmark) && key.has(cases.only);
    }

    /**
     * Returns whether a result may be compared in this question. A question about the node's start excludes variants
     * that are the product with an option. Any option makes the node load its option parser, so the figure would show
     * the cost of the parser and not the effect of the option.
     */
    public boolean isFairTo(ResultKey key) {
        boolean isAboutTheStart = figures.contains(AuxCounter.START) || figures.contains(AuxCounter.STARTED);
        return !isAboutTheStart || !Baselines.isOwnOption(key.param(baselines().param()));
    }

    public boolean isHeadline(ResultKey key) {
        return asks(key) && cases.headlines.stream().anyMatch(key::has);
    }

    /** Returns the name of the case to which a result belongs, such as "4 handlers" or "p99". */
    public String caseOf(ResultKey key, String figure) {
        if (figures.size() > 1) {
            return figure;
        }
        String name = PARAM.matcher(cases.name).replaceAll(hole -> Matcher.quoteReplacement(key.param(hole.group(1))));
        return name.replaceFirst("\\b(1 handler|one core)s", "$1");
    }

    /** Returns the name of a case for the overview, where the section's heading is not shown. */
    public String label(String caseName, ResultKey key) {
        return label.replace("{store}", roundTrip(key)).replace("%s", caseName).strip();
    }

    private static String roundTrip(ResultKey key) {
        Double micros = Doubles.tryParse(key.param("storeMicros"));
        return micros == null ? "unknown round trip" : Numbers.format(micros / 1000) + " ms";
    }
}
