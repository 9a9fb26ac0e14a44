package gcounter.maelstrom.sweep;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The list of what a sweep has put into the directories of its tests and flame graphs, where the user may keep notes
 * too. A sweep of 2.0.0 or earlier has none. Main thread.
 */
record OwnEntries(Path sweep) {
    static final String FILE = ".own-entries";

    private Path list() {
        return sweep.resolve(FILE);
    }

    boolean exists() {
        return Files.exists(list());
    }

    void begin() throws IOException {
        Files.writeString(list(), "");
    }

    /**
     * Lists what appears below a directory of the sweep until the result is closed, and the directory if it is new.
     *
     * @param mayBeOwn takes the name of an entry of that directory
     */
    Closeable watch(Path directory, Predicate<String> mayBeOwn) throws IOException {
        Set<Path> before = Set.copyOf(below(directory));
        return () -> {
            List<String> added = below(directory).stream().filter(file -> !before.contains(file))
                    .filter(file -> file.equals(directory)
                            || mayBeOwn.test(directory.relativize(file).getName(0).toString()))
                    .map(file -> sweep.relativize(file).toString()).toList();
            if (exists()) {
                Files.write(list(), added, StandardOpenOption.APPEND);
            }
        };
    }

    /** Deletes the listed files, and the listed directories that they leave empty. */
    void delete() throws IOException {
        Set<String> listed = Set.copyOf(Files.readAllLines(list()));
        Path top = sweep.toRealPath();
        for (Path file : below(top).reversed()) {
            if (listed.contains(top.relativize(file).toString())) {
                try {
                    Files.delete(file);
                } catch (DirectoryNotEmptyException _) {
                    // It has files of the user.
                }
            }
        }
        begin();
    }

    /** Returns the directory and all below it, each parent first. It follows no link. */
    private static List<Path> below(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.toList();
        }
    }
}
