package gcounter.bench.results;

import gcounter.bench.experiment.Answer;
import gcounter.bench.experiment.ExperimentResult;
import gcounter.bench.experiment.Explanation;
import gcounter.maelstrom.profile.Profile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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
        List<ScoreGroup> comparisons = ScoreGroup.of(scores);
        List<Answer> answers = new ArrayList<>();
        List<Explanation> explanations = new ArrayList<>();
        for (ScoreGroup comparison : comparisons) {
            for (Score variant : comparison.scores().subList(1, comparison.scores().size())) {
                Score reference = comparison.reference(variant);
                Answer answer = comparison.answer(variant, reference, comparisons.size() > 1);
                if (comparison.hasVariants()) {
                    answers.add(answer);
                }
                for (Profile profile : Profile.values()) {
                    Explanation.find(answer, profile, directory, reference.fileName(), variant.fileName())
                            .ifPresent(explanations::add);
                }
            }
        }
        return new ExperimentResult(answers, explanations);
    }

    /** Writes the scores, and the environment beside them. */
    public void write(Path file) throws IOException {
        JmhFile.write(file, scores);
        environment.write(environmentOf(file));
    }
}
