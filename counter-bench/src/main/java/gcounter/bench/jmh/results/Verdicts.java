package gcounter.bench.jmh.results;

import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.comparison.Standard;
import gcounter.lab.stats.Holm;
import gcounter.lab.stats.RatioVerdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The verdicts of an experiment or of two runs. The exit status, the Markdown page and the JSON come from them.
 * Immutable.
 *
 * @param changes   the largest first
 * @param unmatched the words of {@code --fail-on} that select no figure
 * @param remarks   sentences on the conditions, and on what could not be compared
 */
public record Verdicts(List<Change> changes, Standard standard, List<String> unmatched, List<String> remarks) {
    /** Judges changes by the criteria, with Holm's correction for the number of those that count. */
    static Verdicts of(List<Change> changes, Criteria criteria, List<Score> scores, Collection<String> remarks) {
        double level = Holm.level(changes.stream().filter(Change::counts).mapToDouble(one -> one.comparison().p()));
        Standard standard = new Standard(criteria.threshold(), level);
        List<Change> judged = changes.stream().map(change -> change.judgedBy(standard))
                .sorted(Change.LARGEST_FIRST).toList();
        List<String> unmatched = criteria.unmatchedIn(scores);
        List<String> all = new ArrayList<>(remarks);
        unmatched.forEach(word -> all.add("--fail-on " + word + " selects no figure of these results: can't tell."));
        return new Verdicts(judged, standard, unmatched, List.copyOf(all));
    }

    /** Returns the changes that enter the outcome. */
    public List<Change> counted() {
        return changes.stream().filter(Change::counts).toList();
    }

    /** Returns those of them that have this verdict. */
    public List<Change> counted(RatioVerdict verdict) {
        return counted().stream().filter(change -> change.verdict() == verdict).toList();
    }

    /** Returns the changes that don't count, but exceed the threshold. */
    public List<Change> notable() {
        return changes.stream().filter(change -> !change.counts() && change.isLarge()).toList();
    }

    public OverallVerdict outcome() {
        OverallVerdict outcome = OverallVerdict.of(counted().stream().map(Change::comparison));
        return outcome == OverallVerdict.NOT_SLOWER && !unmatched.isEmpty() ? OverallVerdict.UNDECIDED : outcome;
    }
}
