package gcounter.lab.run;

import com.google.common.collect.Maps;
import gcounter.lab.program.Modules;
import gcounter.lab.program.ProgramFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The programs of a run as they were at its start: a hash of each of their files and {@link Modules}. It decides what
 * "the same program" means, during a run and when it is resumed. One of our jars is the same as long as it records the
 * same checksum of its sources, whatever the commit. Immutable.
 */
public final class Fingerprint {
    public static final Fingerprint NONE = new Fingerprint(Map.of());

    /** A user's jar may hold our classes and their records too, beside its own. */
    private static final Pattern OUR_JAR =
            Pattern.compile("(?:counter-node|counter-bench|counterd|maelstrom)-app\\.jar");
    /** {@code .mvn/checksum} writes these entries. */
    private static final String SOURCES = "META-INF/sources/";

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
        named.forEach(file -> all.addAll(Modules.of(file)));
        Path directory = program.toAbsolutePath().getParent();
        Map<String, Part> more = new TreeMap<>(parts);
        for (Path file : all) {
            String name = directory.relativize(file) + (side.isEmpty() ? "" : " of " + side);
            more.computeIfAbsent(name, _ -> new Part(file, hash(file), named.contains(file)));
        }
        return new Fingerprint(more);
    }

    private static String hash(Path file) {
        if (!OUR_JAR.matcher(file.getFileName().toString()).matches()) {
            return ProgramFiles.hash(List.of(file));
        }
        try (ZipFile jar = new ZipFile(file.toFile())) {
            String checksums = jar.stream().map(ZipEntry::getName).filter(name -> name.startsWith(SOURCES))
                    .map(name -> name.substring(SOURCES.length())).sorted().collect(Collectors.joining(" "));
            return checksums.isEmpty() ? ProgramFiles.hash(List.of(file)) : checksums.strip();
        } catch (IOException _) { // it is gone, or is being built
            return ProgramFiles.hash(List.of(file));
        }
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
     * Call it before a round is stored, so that no result pools two programs.
     *
     * @param advice a sentence on how to go on
     * @throws ExperimentException if a file has changed
     */
    public void requireUnchanged(String advice) throws ExperimentException {
        for (Part part : parts.values()) {
            if (!part.hash.equals(hash(part.file))) {
                throw new ExperimentException(part.file + " has changed during the run, so further rounds would"
                        + " measure another program. " + advice + " If the node itself writes that file, end its name"
                        + " with .log.");
            }
        }
    }
}
