package gcounter.bench.report;

import gcounter.bench.experiment.StoppingRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The results of a run, and the record of where and when that was, if it lies beside them.
 *
 * @param environment null when there is none
 */
public record Results(List<Score> scores, Environment environment) {
    /** What a run calls its file of results. */
    public static final String FILE = "results.json";

    /** How precise a comparison within a run should be. */
    public static final StoppingRule RULE = StoppingRule.within(Duration.ofMinutes(10));

    /** Where the environment of a file of results lies. */
    public static Path environmentOf(Path results) {
        String stem = results.getFileName().toString().replaceFirst("\\.json$", "");
        return results.resolveSibling(stem + ".environment.json");
    }

    /** The file itself, or that of a run's directory. */
    public static Path fileOf(Path path) {
        return Files.isDirectory(path) ? path.resolve(FILE) : path;
    }

    /**
     * Reads those of a run of {@code bench}, or of JMH itself.
     *
     * @param path the file, or the directory of the run
     * @throws IOException that says what is wrong with which file
     */
    public static Results read(Path path) throws IOException {
        Path file = fileOf(path);
        return new Results(JmhFile.read(file), Environment.read(environmentOf(file)));
    }

    /** Writes them, and the environment beside them. */
    public void write(Path file) throws IOException {
        JmhFile.write(file, scores);
        environment.write(environmentOf(file));
    }
}
