package gcounter.bench.results;

import gcounter.bench.catalog.ResultKey;
import gcounter.bench.experiment.Answer;
import gcounter.bench.experiment.ExperimentResult;
import gcounter.bench.experiment.Explanation;
import gcounter.maelstrom.profile.Profile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The scores of a run, with the record of its environment.
 *
 * @param environment null when there is none
 */
public record Results(List<Score> scores, Environment environment) {
    /** The name of a run's file of results. */
    public static final String FILE = "results.json";

    /** The path of the environment that belongs to a file of results. */
    public static Path environmentOf(Path results) {
        String stem = results.getFileName().toString().replaceFirst("\\.json$", "");
        return results.resolveSibling(stem + ".environment.json");
    }

    /** The file itself, or that of a run's directory. */
    public static Path fileOf(Path path) {
        return Files.isDirectory(path) ? path.resolve(FILE) : path;
    }

    /**
     * Reads the results of a run of {@code bench}, or of JMH itself.
     *
     * @param path the file, or the directory of the run
     * @throws IOException that says what is wrong with which file
     */
    public static Results read(Path path) throws IOException {
        Path file = fileOf(path);
        return new Results(JmhFile.read(file), Environment.read(environmentOf(file)));
    }

    /**
     * Returns the answers about variants of the node. A report words the comparisons with baselines itself.
     *
     * @param directory the report's directory; the flame graphs in it explain the differences
     */
    public ExperimentResult answers(Path directory) throws IOException {
        List<ScoreGroup> groups = ScoreGroup.of(scores);
        Labels labels = new Labels(scores);
        List<Answer> answers = new ArrayList<>();
        List<Explanation> explanations = new ArrayList<>();
        for (ScoreGroup group : groups) {
            String context = groups.size() > 1 ? labels.of(group) + ": " : "";
            for (Score variant : group.others()) {
                Answer answer = group.answer(variant, context);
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

    /** Writes the scores, and the environment beside them. */
    public void write(Path file) throws IOException {
        JmhFile.write(file, scores);
        environment.write(environmentOf(file));
    }
}
