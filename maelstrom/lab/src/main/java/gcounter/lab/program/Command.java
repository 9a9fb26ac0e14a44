package gcounter.lab.program;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs a short command and captures its output. Stateless. */
final class Command {
    private Command() {
    }

    /** The command could not start, or exited with a non-zero status. The message is its output. */
    static final class Failed extends Exception {
        private static final long serialVersionUID = 1;

        Failed(String output) {
            super(output, null, false, false);
        }
    }

    /** Returns the command's stdout and stderr, without surrounding white space. */
    static String run(Path directory, Map<String, String> environment, List<String> words)
            throws Failed, InterruptedException {
        return run(directory, environment, words, "");
    }

    /** @param input for a command that prints little before it has read all of it */
    static String run(Path directory, Map<String, String> environment, List<String> words, String input)
            throws Failed, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            try (OutputStream stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new Failed(LogFilter.INHERITED.mask(output));
            }
            return output;
        } catch (IOException e) {
            throw new Failed(e.getMessage());
        }
    }
}
