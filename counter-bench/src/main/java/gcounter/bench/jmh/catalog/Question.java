package gcounter.bench.jmh.catalog;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A question that the report answers in one section, by comparing the product with its baselines. Immutable.
 *
 * @param id      the file name of its plot
 * @param label   its name in the overview, where {@code %s} stands for the case
 * @param figures the figure that is compared; if there are several, they are the cases
 * @param unit    JMH's unit to which the figures are converted; empty to leave them as they are
 */
public record Question(String id, String heading, String label, Description benchmark, List<String> figures,
        String unit, Cases cases) {
    private static final Pattern PARAM = Pattern.compile("\\{(\\w+)}");

    /**
     * The combinations of parameters that a question is about.
     *
     * @param name      the name of a case, with parameters or {@code threads} in braces
     * @param only      the values that parameters must have
     * @param headlines the cases that a run decides first; the section's sentence is about the first one
     */
    public record Cases(String name, Map<String, String> only, List<Map<String, String>> headlines) {
        /** A single case, which is a headline. */
        static final Cases ONE = named("").headline(Map.of());

        static Cases named(String name) {
            return new Cases(name, Map.of(), List.of());
        }

        Cases where(String param, String value) {
            return new Cases(name, Map.of(param, value), headlines);
        }

        Cases headline(Map<String, String> params) {
            return new Cases(name, only, Stream.concat(headlines.stream(), Stream.of(params)).toList());
        }
    }

    /** Returns a question for results that fit none of the usual ones, for example because of {@code -bm}. */
    public static Question about(ResultKey key, String figure, String name) {
        List<String> figures = key.isSampled() && Questions.TAIL.contains(figure) ? Questions.TAIL : List.of(figure);
        String detail = key.description().counter(figure).map(AuxCounter::meaning).orElse(key.mode());
        String heading = name + " (" + detail + ")";
        String id = key.fileName() + "-" + key.threads() + "-" + figure;
        return new Question(id, heading, heading + " %s", key.description(), figures, "",
                Cases.named("").where("mode", key.mode()));
    }

    public Baselines baselines() {
        return benchmark.baselines();
    }

    public boolean asks(ResultKey key) {
        return key.description().equals(benchmark) && key.has(cases.only);
    }

    /** An option makes a node load the parser of options, so the start of such a node says nothing about the option. */
    public boolean isFairTo(ResultKey key) {
        boolean isAboutTheStart = figures.contains(AuxCounter.START) || figures.contains(AuxCounter.STARTED);
        return !isAboutTheStart || !Baselines.isOwnOption(key.param(baselines().param()));
    }

    public boolean isHeadline(ResultKey key) {
        return asks(key) && cases.headlines.stream().anyMatch(key::has);
    }

    public String caseOf(ResultKey key, String figure) {
        if (figures.size() > 1) {
            return figure;
        }
        String name = PARAM.matcher(cases.name).replaceAll(hole -> Matcher.quoteReplacement(key.param(hole.group(1))));
        return name.replaceFirst("\\b(1 handler|one core)s", "$1");
    }

    /** The name of one of its cases, outside of its section. */
    public String label(String caseName) {
        return label.replace("%s", caseName).strip();
    }
}
