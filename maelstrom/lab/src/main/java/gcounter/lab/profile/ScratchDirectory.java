package gcounter.lab.profile;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary directory from which JVMs load the profiler, and to which they write recordings. Immutable. */
public record ScratchDirectory(Path path) implements AutoCloseable {
    public static ScratchDirectory create() throws IOException {
        return new ScratchDirectory(Files.createTempDirectory("recordings").toAbsolutePath());
    }

    /** Throws if a JVM's option can't hold the path of this temporary directory. */
    static void requirePlainPath(Path directory) throws Recorder.UnsupportedException {
        if (!directory.toString().matches("[^\\s,=%'\"]+")) {
            throw unusable(directory, "its path has a space, a quote, ',', '=' or '%'");
        }
    }

    static Recorder.UnsupportedException unusable(Path directory, String reason) {
        return new Recorder.UnsupportedException("The profiler can't use the temporary directory '" + directory
                + "', because " + reason + ". To choose another, add -Djava.io.tmpdir=DIR to JAVA_TOOL_OPTIONS.");
    }

    /** Deletes the directory with its files. */
    @Override
    public void close() throws IOException {
        MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
