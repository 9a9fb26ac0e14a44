package gcounter.lab.run;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import gcounter.lab.program.FileHashes;
import gcounter.lab.program.JvmOptions;
import gcounter.lab.program.ProgramFiles;
import gcounter.lab.program.ProgramVariables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The programs of a run as they were at its start: the {@link FileHashes} of their {@link ProgramFiles}, and their
 * {@link ProgramVariables}. It decides what "the same program" means, during a run and when it is resumed. Immutable.
 */
public final class Fingerprint {
    public static final Fingerprint NONE = under(System.getenv());

    private final ProgramVariables environment;
    private final Map<Use, Part> parts;
    private final Map<String, String> variables;

    /**
     * @param name does not depend on the program's directory, because each build of a revision has its own
     * @param side follows each name
     * @param isOurScript then its comments don't count, like those of our Java
     */
    private record Use(Path file, String name, String side, boolean isOurScript) {
        Map<String, String> bySource() {
            return isOurScript ? Map.of(name, FileHashes.withoutComments(file)) : FileHashes.bySource(file, name);
        }
    }

    /** @param isNamed false for a module that the program merely could import */
    private record Part(String quickHash, Map<String, String> bySource, boolean isNamed) {
        static Part of(Use use, boolean isNamed) {
            return new Part(FileHashes.of(List.of(use.file)), use.bySource(), isNamed);
        }

        boolean matches(Use use) {
            return quickHash.equals(FileHashes.of(List.of(use.file))) || bySource.equals(use.bySource());
        }

        /** Returns a sentence on a file that does not match. For a jar of ours, it names the changed sources. */
        String describeChange(Use use) {
            if (Files.notExists(use.file)) {
                return use.file + " was deleted during the run. If a build has cleaned it away, build again.";
            }
            Map<String, String> now = use.bySource();
            List<String> sources = Sets.union(bySource.keySet(), now.keySet()).stream()
                    .filter(name -> !name.equals(use.name) && !Objects.equals(bySource.get(name), now.get(name)))
                    .toList();
            String inside = sources.isEmpty() ? "" : ", in " + String.join(", ", sources);
            return use.file + " has changed during the run" + inside + ".";
        }
    }

    private Fingerprint(ProgramVariables environment, Map<Use, Part> parts, Map<String, String> variables) {
        this.environment = environment;
        this.parts = parts;
        this.variables = variables;
    }

    static Fingerprint under(Map<String, String> environment) {
        return new Fingerprint(new ProgramVariables(environment), Map.of(), Map.of());
    }

    /** @param side the variant that runs the program; empty if the run has no other */
    public Fingerprint with(String side, Path program) {
        ProgramFiles files = ProgramFiles.of(program);
        Set<Path> named = files.files();
        Set<Path> ours = files.ourScripts();
        Set<Path> all = new TreeSet<>(named);
        all.addAll(files.modulesBeside());
        Path directory = program.toAbsolutePath().getParent();
        Map<Use, Part> more = new LinkedHashMap<>(parts);
        for (Path file : all) {
            String name = directory.relativize(file).toString();
            Use use = new Use(file, name, side.isEmpty() ? "" : " of " + side, ours.contains(file));
            more.computeIfAbsent(use, _ -> Part.of(use, named.contains(file)));
        }
        return with(more, environment.readBy(files));
    }

    /** Adds the files that the options of a JVM name, and the variables that every JVM reads. */
    public Fingerprint withJvm(String options) {
        Map<Use, Part> more = new LinkedHashMap<>(parts);
        for (Path file : JvmOptions.files(options)) {
            more.computeIfAbsent(new Use(file, file.toString(), "", false), use -> Part.of(use, true));
        }
        return with(more, JvmOptions.JAVA_VARIABLES);
    }

    private Fingerprint with(Map<Use, Part> allParts, List<String> moreVariables) {
        Map<String, String> allVariables = new HashMap<>(environment.recordOf(moreVariables));
        allVariables.putAll(variables);
        return new Fingerprint(environment, allParts, allVariables);
    }

    /** Leaves out the files that are not code, because a node may write them in a way that its text does not show. */
    public Fingerprint onlyCode() {
        return with(new LinkedHashMap<>(Maps.filterKeys(parts, use -> mayRun(use.file))), List.of());
    }

    private static boolean mayRun(Path file) {
        return ProgramFiles.isCode(file) || Files.isExecutable(file) || file.toString().endsWith(".class");
    }

    /** Returns the hashes by the names of their files and variables, for the record of a run. */
    public Map<String, String> hashes() {
        return hashes(parts);
    }

    /** Returns the hashes without the modules that are new since a record, because they may go again. */
    public Map<String, String> hashesSince(Map<String, String> recorded) {
        return recorded.isEmpty() ? hashes() : Maps.filterKeys(hashes(), recordedOrNamed(recorded)::contains);
    }

    private Set<String> recordedOrNamed(Map<String, String> recorded) {
        Set<String> names = new TreeSet<>(recorded.keySet());
        names.addAll(hashes(Maps.filterValues(parts, Part::isNamed)).keySet());
        return names;
    }

    /** Two jars may have the same source, and two programs a file of the same name. */
    private Map<String, String> hashes(Map<Use, Part> some) {
        Map<String, Set<String>> byName = new HashMap<>();
        some.forEach((use, part) -> part.bySource.forEach((name, hash) ->
                byName.computeIfAbsent(name + use.side, _ -> new LinkedHashSet<>()).add(hash)));
        Map<String, String> hashes = new TreeMap<>(variables);
        byName.forEach((name, all) -> hashes.put(name, String.join(" ", all)));
        return hashes;
    }

    /**
     * Returns the names of the files and variables that differ from a record. A new module is no change, because an
     * unchanged program does not import it.
     */
    public List<String> changesSince(Map<String, String> recorded) {
        Set<String> names = recordedOrNamed(recorded);
        Map<String, String> now = hashes();
        names.removeIf(name -> Objects.equals(now.get(name), recorded.get(name)));
        return names.stream().map(name -> {
            boolean isUnknown = now.containsKey(name) && environment.hasLostKeyOf(recorded.getOrDefault(name, ""));
            return isUnknown ? name + " (perhaps, because the cache has another key for its hash)" : name;
        }).toList();
    }

    /**
     * Call it before a round is stored, so that no result pools two programs. A module that the program does not name
     * ends no run, because it is usually another script, and can't be excused here.
     *
     * @param advice a sentence on how to go on
     * @throws ExperimentException if a file has changed or is gone
     */
    public void requireUnchanged(String advice) throws ExperimentException {
        List<String> changes = parts.entrySet().stream()
                .filter(part -> part.getValue().isNamed && !part.getValue().matches(part.getKey()))
                .map(part -> part.getValue().describeChange(part.getKey())).distinct().toList();
        if (!changes.isEmpty()) {
            throw new ExperimentException(String.join(" ", changes) + " Further rounds would measure another program. "
                    + advice);
        }
    }
}
