package gcounter.maelstrom.sweep;

import com.google.common.collect.Sets;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;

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

    /** Lists what appears in a directory of the sweep until the result is closed. */
    Closeable watch(Path directory) {
        Set<String> before = names(directory);
        return () -> {
            List<String> added = Sets.difference(names(directory), before).stream()
                    .map(name -> directory.getFileName() + "/" + name).toList();
            if (exists()) {
                Files.write(list(), added, StandardOpenOption.APPEND);
            }
        };
    }

    private static Set<String> names(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? Set.of() : Set.of(names);
    }

    /** Deletes the entries, and the directories that they leave empty. */
    void delete() throws IOException {
        Set<String> listed = Set.copyOf(Files.readAllLines(list()));
        for (String directory : names(sweep)) {
            Path parent = sweep.resolve(directory);
            List<Path> own = names(parent).stream().filter(name -> listed.contains(directory + "/" + name))
                    .map(parent::resolve).toList();
            for (Path entry : own) {
                MoreFiles.deleteRecursively(entry, RecursiveDeleteOption.ALLOW_INSECURE);
            }
            if (!own.isEmpty() && names(parent).isEmpty()) {
                Files.delete(parent);
            }
        }
        begin();
    }
}
