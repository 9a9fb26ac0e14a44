package gcounter.bench.report;

import gcounter.bench.experiment.Quantity;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A question that the benchmarks answer with one plot: contenders, compared in one or more circumstances.
 *
 * @param id           the plot's file name
 * @param heading      the question
 * @param benchmark    the class that measures it, with the method where it has others
 * @param only         which of its parameters have to have which values
 * @param figures      what is looked at: one figure, or several, which then are the circumstances
 * @param field        who is compared
 * @param circumstance how a circumstance is called, with parameters, or {@code threads}, in braces
 * @param quantity     what is compared, and whether more of it is better
 * @param unit         what the numbers count
 * @param logarithmic  whether the plot's axis is
 * @param headlines    the circumstances that have to be decided; the first sentence is about the first of them
 */
public record Question(String id, String heading, String benchmark, Map<String, String> only, List<String> figures,
        Field field, String circumstance, Quantity quantity, String unit, boolean logarithmic,
        List<String> headlines) {
    private static final Pattern PARAM = Pattern.compile("\\{(\\w+)}");

    /**
     * Who is compared.
     *
     * @param param      the parameter that tells contenders apart
     * @param ours       the contender that this repository has chosen
     * @param rivals     those that it is compared with in words
     * @param rivalsName what they are, in the singular
     */
    public record Field(String param, String ours, List<String> rivals, String rivalsName) {}

    boolean asks(Score score) {
        return score.isOf(benchmark, only);
    }

    /** Whether this score is in one of the headlines. */
    boolean isHeadline(Score score) {
        return figures.size() > 1 || headlines.contains(circumstance(score, figures.get(0)));
    }

    /** How the score's circumstance is called; the figure itself where several are looked at. */
    String circumstance(Score score, String figure) {
        return figures.size() > 1 ? figure
                : PARAM.matcher(circumstance).replaceAll(param -> score.param(param.group(1)))
                        .replaceFirst("^1 (.*)s$", "1 $1");
    }
}
