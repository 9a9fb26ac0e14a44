package gcounter.bench.jmh.results;

import gcounter.bench.jmh.catalog.ResultKey;
import gcounter.lab.comparison.Answer;
import gcounter.lab.experiment.ExperimentResult;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.profile.Profile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The comparisons within one run: its groups, their verdicts, and the answers about variants. Immutable. */
public final class Findings {
    private static final String UNPAIRED = "The variants did not run in the same rounds, so their forks are compared as"
            + " two runs, by Welch's test. A drift of the machine may look like a difference.";

    private final Results results;
    private final Criteria criteria;
    private final List<ScoreGroup> groups;
    private final Labels labels;
    private final Verdicts verdicts;

    public Findings(Results results, Criteria criteria) {
        this.results = results;
        this.criteria = criteria;
        this.groups = ScoreGroup.of(results.scores(), criteria.by());
        this.labels = new Labels(results.scores());
        List<Change> changes = groups.stream().flatMap(group -> changes(group).stream()).toList();
        List<Score> variants = groups.stream().filter(ScoreGroup::hasVariants)
                .flatMap(group -> group.scores().stream()).toList();
        this.verdicts = Verdicts.of(changes, criteria, variants, remarks(changes));
    }

    /** Each variant is compared in all its figures, and the product with each baseline in the decisive one. */
    private List<Change> changes(ScoreGroup group) {
        List<Change> changes = new ArrayList<>();
        for (Score other : group.others()) {
            if (group.hasVariants()) {
                Set<String> figures = new LinkedHashSet<>(List.of(other.decisive()));
                figures.addAll(other.compared());
                for (String figure : figures) {
                    boolean counts = figure.equals(other.decisive()) || criteria.failsOn(other, figure);
                    changes.add(change(group, other, group.reference(other), figure, counts));
                }
            } else {
                changes.add(change(group, group.first(), other, other.decisive(), false));
            }
        }
        return changes;
    }

    private Change change(ScoreGroup group, Score variant, Score reference, String figure, boolean counts) {
        return new Change(group.key(), labels.of(group, figure), figure, reference.figure(figure).unit(),
                group.compare(variant, reference, figure), counts);
    }

    private Set<String> remarks(List<Change> changes) {
        Set<String> remarks = new LinkedHashSet<>();
        groups.forEach(group -> remarks.addAll(group.differentConditions()));
        if (changes.stream().map(Change::comparison).anyMatch(one -> one.isMeasured() && !one.samples().isPaired())) {
            remarks.add(UNPAIRED);
        }
        return remarks;
    }

    public Results results() {
        return results;
    }

    public Criteria criteria() {
        return criteria;
    }

    public List<ScoreGroup> groups() {
        return groups;
    }

    public Labels labels() {
        return labels;
    }

    public Verdicts verdicts() {
        return verdicts;
    }

    public boolean hasVariants() {
        return groups.stream().anyMatch(ScoreGroup::hasVariants);
    }

    /**
     * Returns the answers about variants. A report words the comparisons with baselines itself.
     *
     * @param directory the report's directory; the flame graphs in it explain the differences
     */
    public ExperimentResult answers(Path directory) throws IOException {
        List<Answer> answers = new ArrayList<>();
        List<Explanation> explanations = new ArrayList<>();
        for (ScoreGroup group : groups) {
            String context = groups.size() > 1 ? labels.of(group) + ": " : "";
            for (Score variant : group.others()) {
                Answer answer = group.answer(variant, context).judgedBy(verdicts.standard());
                if (group.hasVariants()) {
                    answers.add(answer);
                }
                for (Profile profile : Profile.values()) {
                    explain(answer, profile, directory, group.reference(variant).key(), variant.key())
                            .ifPresent(explanations::add);
                }
            }
        }
        return new ExperimentResult(answers, explanations);
    }

    private static Optional<Explanation> explain(Answer answer, Profile profile, Path directory, ResultKey reference,
            ResultKey variant) throws IOException {
        Optional<Explanation> found =
                Explanation.find(answer, profile, directory, reference.fileName(), variant.fileName());
        String oldReference = reference.fileNameWithoutHash();
        String oldVariant = variant.fileNameWithoutHash();
        if (found.isPresent() || oldReference.equals(oldVariant)) {
            return found;
        }
        return Explanation.find(answer, profile, directory, oldReference, oldVariant);
    }
}
