package gcounter.testkit;

import java.io.IOException;

/** Sends signals through the shell, because a minimal system has no program called kill. Any thread. */
public final class Signals {
    private Signals() {
    }

    /** @param name a name without its prefix, such as STOP */
    public static void send(String name, Process process) throws IOException, InterruptedException {
        Await.exit(new ProcessBuilder("sh", "-c", "kill -s " + name + " " + process.pid()).start());
    }
}
