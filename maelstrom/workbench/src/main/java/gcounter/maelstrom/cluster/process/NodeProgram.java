package gcounter.maelstrom.cluster.process;

import gcounter.lab.program.LogFilter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The command and the settings that start or restart a node.
 *
 * @param index       the node's index
 * @param command     the binary, by its canonical path, and its arguments
 * @param environment additional environment variables
 * @param logFile     the file to which stderr is appended
 * @param console     receives each line of stderr; null to write only the log
 * @param isTolerant  whether to accept the flawed lines that Maelstrom accepts
 */
record NodeProgram(int index, String name, List<String> command, Map<String, String> environment, Path logFile,
                   Consumer<String> console, boolean isTolerant) {
    /** Starts a process as Maelstrom does: in the system's temporary directory, by its canonical path. */
    Process start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(new File(System.getProperty("java.io.tmpdir")));
        builder.environment().putAll(environment);
        if (!needsStderrThread()) {
            builder.redirectError(ProcessBuilder.Redirect.appendTo(logFile.toFile()));
        }
        return builder.start();
    }

    /** Returns whether stderr has to be shown or masked. Otherwise it goes straight to the file, at no cost to us. */
    boolean needsStderrThread() {
        return console != null || LogFilter.INHERITED.isNeeded();
    }
}
