package gcounter.bench.tool.results;

import gcounter.lab.run.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The scores of a run, with the record of its environment.
 *
 * @param environment null when there is none
 * @param file        null if the results were not read from a file
 */
public record Results(List<Score> scores, Environment environment, Path file) {
    /** The name of a run's file of results. */
    public static final String FILE = "results.json";

    public Results(List<Score> scores, Environment environment) {
        this(scores, environment, null);
    }

    /** Returns a name that sets the rounds of a run apart from those of any other, in any file. */
    public static String newRunId() {
        return Long.toHexString(ThreadLocalRandom.current().nextLong());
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
        Environment environment = Environment.read(Environment.beside(file));
        // The first release recorded no arguments, and ran the forks of a benchmark one after another.
        boolean assumeRounds = environment == null || !environment.arguments().isEmpty();
        String machine = environment == null ? "" : environment.machine();
        return new Results(JmhFile.read(file, assumeRounds, machine), environment, file);
    }

    /** Returns a sentence for each sign that the machine was busy. */
    public List<String> disturbances() {
        return environment == null ? List.of() : environment.disturbances();
    }

    /** Writes the scores, and the environment beside them. */
    public void write(Path target) throws IOException {
        JmhFile.write(target, scores);
        environment.write(Environment.beside(target));
    }
}
