package gcounter.lab.program;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A process whose stdout and stderr go to one file, through the {@link LogFilter}. Any thread. */
public final class LoggedProcess {
    private final Process process;
    private final Thread copier;

    /** Starts the process, and replaces the file. */
    public LoggedProcess(ProcessBuilder command, Path file) throws IOException {
        OutputStream log = LogFilter.INHERITED.before(Files.newOutputStream(file));
        try {
            process = command.redirectErrorStream(true).start();
        } catch (IOException e) {
            log.close();
            throw e;
        }
        copier = Thread.ofPlatform().name("log of " + process.pid()).daemon()
                .start(() -> copy(process.getInputStream(), log));
    }

    private static void copy(InputStream output, OutputStream log) {
        try (output; log) {
            output.transferTo(log);
        } catch (IOException _) {
            // The disk is full. The process goes on without its log.
        }
    }

    public OutputStream stdin() {
        return process.getOutputStream();
    }

    /** Unlike {@link Process#destroy}, the handle's leaves the pipes open, so the last words reach the file. */
    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Waits until the process has ended and the file is complete. Returns the exit status. */
    public int waitFor() throws InterruptedException {
        int status = process.waitFor();
        copier.join();
        return status;
    }

    /** Sends SIGTERM, and returns whether the process has ended in time. */
    public boolean stop(Duration patience) throws InterruptedException {
        handle().destroy();
        return process.waitFor(patience.toNanos(), TimeUnit.NANOSECONDS);
    }
}
