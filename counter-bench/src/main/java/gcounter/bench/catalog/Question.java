package gcounter.bench.catalog;

import gcounter.bench.results.Score;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A question that the report answers in one section, by comparing variants in one or more cases. Immutable.
 *
 * @param id        the file name of its plot
 * @param label     its name in the overview, where {@code %s} stands for the case
 * @param benchmark the start of the benchmark's name
 * @param only      the values that parameters must have
 * @param figures   the figure that is compared; if there are several, they are the cases
 * @param cases     the name of a case, with parameters or {@code threads} in braces
 * @param unit      JMH's unit to which the scores are converted; empty to leave them as they are
 * @param headlines the cases that a run decides first; the section's sentence is about the first one
 */
public record Question(String id, String heading, String label, String benchmark, Map<String, String> only,
        List<String> figures, Baselines baselines, String cases, String unit, List<String> headlines) {
    private static final Pattern PARAM = Pattern.compile("\\{(\\w+)}");

    /**
     * The baselines with which a benchmark compares the product.
     *
     * @param param   the parameter that selects a variant
     * @param ours    the variant that the product uses
     * @param subject what sentences call ours
     * @param names   the baselines that ours should beat
     * @param best    what the overview calls the best of those; empty if it shows each of them
     */
    public record Baselines(String param, String ours, String subject, List<String> names, String best) {}

    /** A question for a score that fits none of the usual ones, for example because {@code -bm} changed its mode. */
    public static Question about(Score score) {
        Baselines baselines = Catalog.baselinesOf(score);
        Map<String, String> only = new TreeMap<>(score.params());
        only.remove(baselines.param());
        only.putAll(Map.of("threads", score.param("threads"), "mode", score.mode(), "name", score.name()));
        String heading = score.keyWithout(baselines.param()) + " (" + score.mode() + ")";
        return new Question(heading.replaceAll("\\W+", "-") + score.threads(), heading, heading + " %s", score.name(),
                only, score.isSampled() ? Catalog.TAIL : List.of(score.figure()), baselines, "", "", List.of());
    }

    public boolean asks(Score score) {
        return score.isOf(benchmark, only);
    }

    public boolean isHeadline(Score score) {
        return figures.size() > 1 || headlines.contains(caseOf(score, figures.get(0)));
    }

    public String caseOf(Score score, String figure) {
        return figures.size() > 1 ? figure
                : PARAM.matcher(cases).replaceAll(param -> Matcher.quoteReplacement(score.param(param.group(1))))
                        .replaceFirst("^1 handlers$", "1 handler");
    }

    /** The name of one of its cases, outside of its section. */
    public String label(String caseName) {
        return label.replace("%s", caseName).strip();
    }
}
