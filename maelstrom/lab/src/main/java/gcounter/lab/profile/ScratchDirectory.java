package gcounter.lab.profile;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A temporary directory from which JVMs load the profiler, and to which they write recordings. Immutable. */
public record ScratchDirectory(Path path) implements AutoCloseable {
    private static final String PREFIX = "recordings";

    /**
     * Creates the directory in the first suitable place: the system's temporary directory, the working directory or the
     * user's home. A place is unsuitable if it is mounted {@code noexec}, or if a JVM option can't hold its path.
     */
    public static ScratchDirectory create() throws IOException {
        return create(List.of(System.getProperty("java.io.tmpdir"), "", System.getProperty("user.home")));
    }

    static ScratchDirectory create(List<String> places) throws IOException {
        // If no place is suitable, flight recordings may still work, and the profiler names the remedy.
        Path parent = places.stream().map(place -> Path.of(place).toAbsolutePath()).filter(ScratchDirectory::isSuitable)
                .findFirst().orElse(Path.of(places.get(0)));
        return new ScratchDirectory(Files.createTempDirectory(parent, PREFIX));
    }

    static boolean isSuitable(Path directory) {
        if (!directory.toString().matches("[^\\s,=%'\"]+")) {
            return false;
        }
        try {
            Path probe = Files.createTempFile(directory, PREFIX, null);
            boolean executable = probe.toFile().setExecutable(true) && Files.isExecutable(probe);
            Files.delete(probe);
            return executable;
        } catch (IOException e) {
            return false;
        }
    }

    /** Deletes the directory with its files. */
    @Override
    public void close() throws IOException {
        MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
