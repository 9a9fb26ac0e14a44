package gcounter.lab.run;

import gcounter.lab.program.Conditions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The directory of a run of benchmarks or of a sweep. It has the file of results, the record of the run beside it, and
 * the flame graphs. A run that was interrupted goes on in it, if {@link #changes} finds nothing. Immutable.
 *
 * @param results   the file of results, which need not exist yet
 * @param isResumed whether the run goes on with what is in the directory
 */
public record RunDirectory(Path results, boolean isResumed) {
    /** The name of the directory with the flame graphs. */
    public static final String FLAME_GRAPHS = "flame-graphs";

    private static final String STORED = "the stored rounds";
    private static final String NEW = "new ones";

    public Path path() {
        return results.resolveSibling("");
    }

    public Path flameGraphs() {
        return results.resolveSibling(FLAME_GRAPHS);
    }

    /** Returns the record of the run so far. A run that is not resumed has none. */
    public Optional<Environment> earlier() {
        return isResumed ? Optional.ofNullable(Environment.read(Environment.beside(results))) : Optional.empty();
    }

    /** Returns the time that the run has taken before it was resumed. */
    public Duration elapsed() {
        return Duration.ofSeconds(earlier().map(Environment::seconds).orElse(0L));
    }

    public void store(Environment environment) throws IOException {
        environment.write(Environment.beside(results));
    }

    /**
     * Returns a sentence for each reason why the stored rounds can't be pooled with new ones. Commit and sources count
     * only if the run records its sources. A sweep doesn't, because each of its tests has a hash of its program.
     */
    public List<String> changes(Environment now) {
        Environment stored = earlier().orElse(now);
        boolean hasSources = !now.sources().isEmpty();
        List<String> changes =
                new ArrayList<>(identity(stored, hasSources).contrast(STORED, identity(now, hasSources), NEW));
        if (stored.variables() != null) {
            changes.addAll(stored.variables().contrast(STORED, now.variables(), NEW));
        }
        boolean haveOtherSources = hasSources && !stored.sources().isEmpty() && !stored.sources().equals(now.sources());
        return changes.isEmpty() && haveOtherSources ? List.of("The working tree or a revision of --rev has changed.")
                : changes;
    }

    private static Conditions identity(Environment run, boolean withCommit) {
        // The mark for uncommitted changes also appears when only a page has changed.
        String commit = withCommit ? run.commit().replace("+", "") : "";
        return new Conditions(Map.of("machine", run.machine(), "commit", commit));
    }
}
