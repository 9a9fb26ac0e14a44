package gcounter.testkit;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Creates executable files for tests. A child process writes each file. If this JVM did, a process started by another
 * thread could inherit the open file, and Linux does not execute a file that is open for writing.
 */
public final class Programs {
    private Programs() {
    }

    /** Writes a script that can be run. */
    public static Path write(Path file, String text) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", "cat >\"$0\" && chmod +x \"$0\"", file.toString()).inheritIO()
                .redirectInput(ProcessBuilder.Redirect.PIPE).start();
        try (OutputStream in = shell.getOutputStream()) {
            in.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return finished(shell, file);
    }

    /** Copies a file with its permissions. */
    public static Path copy(Path from, Path to) throws IOException {
        return finished(new ProcessBuilder("cp", from.toString(), to.toString()).inheritIO().start(), to);
    }

    private static Path finished(Process writer, Path file) throws IOException {
        try {
            if (Await.exit(writer) != 0) {
                throw new IOException("can't write " + file);
            }
            return file;
        } catch (InterruptedException e) {
            throw new IOException("interrupted while writing " + file, e);
        }
    }
}
