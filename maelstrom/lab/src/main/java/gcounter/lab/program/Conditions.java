package gcounter.lab.program;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The conditions of a measurement: the program and a hash of its files, the commit, the JDK, the processors, and the
 * environment variables that change how programs run. Figures are comparable if these are equal. Immutable.
 *
 * @param all the value of each condition, by name
 */
public record Conditions(Map<String, String> all) {

    private static final Pattern VARIABLES = Pattern.compile(
            "[A-Z0-9_]*(?:_OPTS|_OPTIONS)|GOMAXPROCS|GOGC|GODEBUG|LD_PRELOAD|MALLOC_[A-Z_]+");
    private static final List<String> DESCRIPTIVE = List.of("program", "commit");

    /**
     * The conditions of a node's program.
     *
     * @param environment the variables that the program sees
     */
    public static Conditions of(Path program, Map<String, String> environment) throws InterruptedException {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("program", program.toString());
        all.put("program-hash", ProgramFiles.of(program).hash());
        Optional<String> built = Revision.commitOf(program);
        all.put("commit", built.isPresent() ? built.get() : commit(program.toAbsolutePath().getParent()));
        all.put("jdk", Jdk.version(environment));
        all.put("processors", Integer.toString(Runtime.getRuntime().availableProcessors()));
        CpuQuota.current().ifPresent(quota -> all.put("cpu-quota", quota.toString()));
        new TreeMap<>(environment).forEach((name, value) -> {
            if (VARIABLES.matcher(name).matches() && !value.isBlank()) {
                all.put(name, value.strip());
            }
        });
        all.values().removeIf(String::isEmpty);
        return new Conditions(all);
    }

    /** Returns the checked-out commit, marked if files have changed, or an empty string outside a repository. */
    private static String commit(Path directory) throws InterruptedException {
        try {
            String commit = Command.run(directory, Map.of(), List.of("git", "rev-parse", "--short=10", "HEAD"));
            String changes = Command.run(directory, Map.of(),
                    List.of("git", "--no-optional-locks", "status", "--porcelain", "--untracked-files=no"));
            return commit + (changes.isEmpty() ? "" : " with changes");
        } catch (Command.Failed e) {
            return "";
        }
    }

    /** Returns the names of the conditions that differ. Path and commit don't count, because the hash does. */
    public Set<String> differences(Conditions others) {
        Map<String, String> ours = decisive();
        Map<String, String> theirs = others.decisive();
        return Stream.concat(ours.keySet().stream(), theirs.keySet().stream())
                .filter(name -> !Objects.equals(ours.get(name), theirs.get(name)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Map<String, String> decisive() {
        Map<String, String> decisive = new LinkedHashMap<>(all);
        decisive.keySet().removeAll(DESCRIPTIVE);
        return decisive;
    }
}
