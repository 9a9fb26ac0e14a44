package gcounter.lab.run;

import gcounter.lab.program.Conditions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The directory of a run of benchmarks or of a sweep. It has the file of results, the record of the run beside it, and
 * the flame graphs. A run that was interrupted goes on in it, unless its circumstances have changed. Immutable.
 *
 * @param results   the file of results, which need not exist yet
 * @param isResumed whether the run goes on with what is in the directory
 */
public record RunDirectory(Path results, boolean isResumed) {
    /** The name of the directory with the flame graphs. */
    public static final String FLAME_GRAPHS = "flame-graphs";

    /** The name of the file that says why the last start of a sweep has failed. */
    public static final String FAILURE = ".failure";
    /** The name of the file that has the process id of a sweep while that runs. */
    public static final String PROCESS = ".pid";
    /** The help of the flag that overrides {@link #programChange}. */
    public static final String SAME_PROGRAM_HELP = "Go on although the program has changed, as after an edit to a "
            + "script's comment. The report then names the changes. Default: off";

    private static final Pattern COMMIT = Pattern.compile("[0-9a-f]+");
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

    /** Returns the commits that the revisions of {@code --rev} named at the start, because HEAD may have moved. */
    public Map<String, String> commits() {
        Map<String, String> commits = new HashMap<>();
        for (Provenance variant : earlier().map(Environment::variants).orElse(Map.of()).values()) {
            if (variant != null && COMMIT.matcher(variant.commit()).matches()) {
                commits.put(variant.revision(), variant.commit());
            }
        }
        return commits;
    }

    /** Writes the record. It notes the files that have changed since the last one, because the run has gone on. */
    public void store(Environment now, Fingerprint programs) throws IOException {
        Set<String> excused = new TreeSet<>();
        Optional<Environment> earlier = earlier();
        earlier.ifPresent(stored -> {
            excused.addAll(stored.excused());
            excused.addAll(programs.changesSince(stored.files()));
        });
        Map<String, String> hashes = programs.hashesSince(earlier.map(Environment::files).orElse(Map.of()));
        now.withPrograms(hashes, List.copyOf(excused)).write(Environment.beside(results));
    }

    /** Returns a sentence for each change of the machine or the variables, which keeps rounds from being pooled. */
    public List<String> changes(Environment now) {
        Environment stored = earlier().orElse(now);
        List<String> changes = new ArrayList<>(machine(stored).contrast(STORED, machine(now), NEW));
        if (stored.variables() != null) {
            changes.addAll(stored.variables().contrast(STORED, now.variables(), NEW));
        }
        return changes;
    }

    private static Conditions machine(Environment run) {
        return new Conditions(Map.of("machine", run.machine()));
    }

    /** Returns sentences if the stored rounds may have measured other programs. Ask only if there are any. */
    public Optional<String> programChange(Fingerprint programs) {
        Map<String, String> recorded = earlier().map(Environment::files).orElse(Map.of());
        List<String> changed = programs.changesSince(recorded);
        if (!isResumed || changed.isEmpty()) {
            return Optional.empty();
        }
        if (recorded.isEmpty()) {
            return Optional.of("They have no record of their files. If the program is the same, add --same-program.");
        }
        // All of them, because the flag excuses all.
        return Optional.of("Changed: " + String.join(", ", changed) + ". If that does not matter, add --same-program.");
    }
}
