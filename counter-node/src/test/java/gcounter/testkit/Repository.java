package gcounter.testkit;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the repository's files, whichever module's tests are running. */
public final class Repository {
    private static final Path TOP = top();

    private Repository() {
    }

    /** Returns the absolute path of a file, given its path from the top directory. */
    public static Path path(String file) {
        return TOP.resolve(file);
    }

    private static Path top() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(directory.resolve(".mvn"))) {
            directory = directory.getParent();
        }
        return directory;
    }
}
