package gcounter.lab.profile;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import gcounter.services.flags.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary directory that only this user can read, as for the profiler and its recordings. Immutable. */
public record ScratchDirectory(Path path) implements AutoCloseable {
    private static final String PLACE = "java.io.tmpdir";

    public static ScratchDirectory create() throws IOException {
        return new ScratchDirectory(Files.createTempDirectory("gcounter").toAbsolutePath());
    }

    /** Makes one whose path a JVM's option can hold. */
    public static ScratchDirectory forProfiler() throws Recorder.UnsupportedException {
        if (!Path.of(System.getProperty(PLACE)).toAbsolutePath().toString().matches("[^\\s,=%'\"]+")) {
            throw unusable("its path has a space, a quote, ',', '=' or '%'");
        }
        try {
            return create();
        } catch (IOException e) {
            throw unusable("of " + FileErrors.describe(e));
        }
    }

    static Recorder.UnsupportedException unusable(String reason) {
        return new Recorder.UnsupportedException("The profiler can't use the temporary directory '"
                + System.getProperty(PLACE) + "', because " + reason + ". Choose another with -D" + PLACE
                + "=DIR, for example in JAVA_TOOL_OPTIONS.");
    }

    /** Deletes the directory with its files. */
    @Override
    public void close() throws IOException {
        MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
