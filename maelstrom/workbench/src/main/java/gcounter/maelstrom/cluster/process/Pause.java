package gcounter.maelstrom.cluster.process;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Pauses processes with SIGSTOP until {@link #end} is called. Java can't send that signal, so a shell does. The shell
 * resumes them when its stdin closes, so none stays paused even if the workbench is killed. The shell ignores Ctrl-C
 * for the same reason.
 */
final class Pause {
    private static final String SCRIPT = "trap '' HUP INT TERM; kill -STOP \"$@\"; read -r end; kill -CONT \"$@\"";

    private final Process shell;

    Pause(List<Long> pids) {
        List<String> command = Lists.newArrayList("/bin/sh", "-c", SCRIPT, "pause");
        pids.forEach(pid -> command.add(pid.toString()));
        try {
            shell = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException e) {
            throw new UncheckedIOException("there is no shell to stop a process", e);
        }
    }

    /** Resumes the processes. Waits for the shell, because a late SIGCONT could end the next pause. */
    void end() {
        try {
            shell.getOutputStream().close();
        } catch (IOException _) {
            // The shell is gone already.
        }
        shell.onExit().join();
    }
}
