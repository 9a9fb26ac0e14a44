package gcounter.lab.run;

import com.google.common.collect.Maps;
import gcounter.lab.program.JvmOptions;
import gcounter.lab.program.Modules;
import gcounter.lab.program.ProgramFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The programs of a run as they were at its start: a hash of each of their files and {@link Modules}. It decides what
 * "the same program" means, during a run and when it is resumed. A jar counts by its classes and resources, so one of
 * ours stays the same as long as its sources do, whatever the commit. Immutable.
 */
public final class Fingerprint {
    public static final Fingerprint NONE = new Fingerprint(Map.of());

    /** By a name that does not depend on the program's directory, because each build of a revision has its own. */
    private final Map<String, Part> parts;

    /** @param isNamed false for a module that the program merely could import */
    private record Part(Path file, String hash, boolean isNamed) {}

    private Fingerprint(Map<String, Part> parts) {
        this.parts = parts;
    }

    /** @param side the variant that runs the program; empty if the run has no other */
    public Fingerprint with(String side, Path program) {
        Set<Path> named = ProgramFiles.of(program).files();
        Set<Path> all = new TreeSet<>(named);
        named.forEach(file -> all.addAll(Modules.beside(file)));
        Path directory = program.toAbsolutePath().getParent();
        Map<String, Part> more = new TreeMap<>(parts);
        for (Path file : all) {
            String name = directory.relativize(file) + (side.isEmpty() ? "" : " of " + side);
            more.computeIfAbsent(name, _ -> new Part(file, hash(file), named.contains(file)));
        }
        return new Fingerprint(more);
    }

    /** Adds the files that the options of a JVM name. */
    public Fingerprint withOptionFiles(String options) {
        Map<String, Part> more = new TreeMap<>(parts);
        JvmOptions.files(options).forEach(file -> more.put(file.toString(), new Part(file, hash(file), true)));
        return new Fingerprint(more);
    }

    /** Leaves out the files that are not code, because a node may write them in a way that its text does not show. */
    public Fingerprint onlyCode() {
        return new Fingerprint(new TreeMap<>(Maps.filterValues(parts, part -> mayRun(part.file))));
    }

    private static boolean mayRun(Path file) {
        return ProgramFiles.isCode(file) || Files.isExecutable(file) || file.toString().endsWith(".class");
    }

    private static String hash(Path file) {
        return ProgramFiles.hash(List.of(file));
    }

    /** Returns the hashes by the names of their files, for the record of a run. */
    public Map<String, String> hashes() {
        return new TreeMap<>(Maps.transformValues(parts, Part::hash));
    }

    /**
     * Returns the names of the files that differ from a record. A new module is no change, because an unchanged
     * program does not import it.
     */
    public List<String> changesSince(Map<String, String> recorded) {
        Set<String> names = new TreeSet<>(recorded.keySet());
        names.addAll(Maps.filterValues(parts, Part::isNamed).keySet());
        Map<String, String> now = hashes();
        return names.stream().filter(name -> !Objects.equals(now.get(name), recorded.get(name))).toList();
    }

    /**
     * Call it before a round is stored, so that no result pools two programs. A module that the program does not name
     * ends no run, because it is usually another script, and can't be excused here.
     *
     * @param advice a sentence on how to go on
     * @throws ExperimentException if a file has changed
     */
    public void requireUnchanged(String advice) throws ExperimentException {
        for (Part part : parts.values()) {
            if (part.isNamed && !part.hash.equals(hash(part.file))) {
                throw new ExperimentException(part.file + " has changed during the run, so further rounds would"
                        + " measure another program. " + advice);
            }
        }
    }
}
