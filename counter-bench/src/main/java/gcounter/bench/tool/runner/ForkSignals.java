package gcounter.bench.tool.runner;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Stops and resumes a fork with all its threads, so that its compiler, its collector and its flusher take nothing from
 * the other forks. Java can't send those signals, so a shell does.
 *
 * <p>The shell kills the fork when its stdin closes. So the fork does not stay stopped for ever, even after
 * {@code kill -9} of this process. For the same reason, the shell ignores Ctrl-C, and has a session of its own, which
 * a signal to the user's whole job does not reach. Main thread.
 */
final class ForkSignals implements Closeable {
    /** Each command gets an empty line as its answer, unless it is the last. */
    private static final String SCRIPT = """
            trap '' HUP INT PIPE QUIT TERM
            while read -r command; do
                [ "$command" != exit ] || exit
                kill -s "$command" "$1"
                echo
            done
            kill -s KILL "$1"
            """;

    private final Process shell;

    ForkSignals(long pid) throws IOException {
        List<String> command = new ArrayList<>(OwnSession.prefix());
        command.addAll(List.of("/bin/sh", "-c", SCRIPT, "fork-signals", Long.toString(pid)));
        shell = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    void stop() throws IOException {
        send("STOP");
    }

    void resume() throws IOException {
        send("CONT");
    }

    /** Ends the shell of a fork that is exiting, because another process may soon have its id. */
    void dismiss() throws IOException {
        send("exit");
    }

    private void send(String command) throws IOException {
        shell.getOutputStream().write((command + "\n").getBytes(StandardCharsets.US_ASCII));
        shell.getOutputStream().flush();
        int _ = shell.getInputStream().read();
    }

    /** Kills the fork, unless the shell was dismissed. */
    @Override
    public void close() throws IOException {
        shell.getOutputStream().close();
        shell.onExit().join();
    }
}
