package gcounter.node;

import gcounter.node.flusher.DutyCycle;
import gcounter.node.flusher.StatsLine;
import gcounter.node.handler.Stdin;
import gcounter.node.intake.HandOver;
import gcounter.node.rehearsal.Rehearsal;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.function.Consumer;

/**
 * The real instance of the node, on the process's streams. It ends with stdin, on SIGTERM, or by a failure. In each
 * case a request that the handler has read gets its reply, or the last line on stderr counts it.
 */
final class StdioNode {
    private static final int EXIT_FAILED = 1;

    private final Stdin stdin = new Stdin(new FileInputStream(FileDescriptor.in));
    private final Failure failure = new Failure();
    private final PrintStream err;
    private final NodeInstance node;
    private final int rehearsalMillis;
    private volatile boolean terminated;
    private volatile boolean hasEnded;

    StdioNode(NodeOptions options, HandOver intake, HandOver.Writer lane, PrintStream err) {
        this.err = err;
        OutputStream stdout = new FileOutputStream(FileDescriptor.out);
        node = new NodeInstance(options, intake, lane, stdin, stdout, err, new SystemClock(), failure);
        if (options.statsSeconds > 0) {
            node.flusher.addTimer(new StatsLine(node.flusher, err, options.statsSeconds));
        }
        rehearsalMillis = options.rehearsalMillis;
    }

    /** Rehearses, and then serves stdin on this thread. */
    void run(Rehearsal.Node understudy) {
        Thread.currentThread().setName("handler");
        Thread.setDefaultUncaughtExceptionHandler(failure);
        node.start();
        Runtime.getRuntime().addShutdownHook(new Termination());
        try {
            Rehearsal.run(stdin, rehearsalMillis, understudy, err);
            node.serve(stdin);
        } catch (IOException e) {
            if (!stdin.isClosed()) {
                node.warnings.warn("stdin can't be read: " + e.getMessage());
            }
        }
        if (terminated) {
            node.dutyCycle.end(DutyCycle.End.NO_INPUT); // the shutdown hook reports the end, with SIGTERM's status
        } else if (end(DutyCycle.End.NO_INPUT)) {
            err.flush(); // the caller may print lines of its own, or halt
            hasEnded = true;
        } else {
            halt();
        }
    }

    /** Ends the node in an orderly way, and returns whether every request got its reply. If not, it says so. */
    private boolean end(DutyCycle.End how) {
        boolean isWritten = node.end(how);
        node.warnings.flush();
        if (!isWritten) { // the blocked write may have delivered a part of its replies
            stdin.close();
            say("stdout was not read to its end within 5 s; up to " + lost());
            return false;
        }
        if (node.unanswered() > 0) {
            say(lost() + ", because stdout was read too slowly, or the node was paused or ended first");
            return false;
        }
        return true;
    }

    private String lost() {
        return node.unanswered() + " of " + node.requests() + " requests got no reply";
    }

    /** The shutdown hook: ends the node in an orderly way after SIGTERM. */
    private final class Termination extends Thread {
        @Override
        public void run() {
            terminated = true;
            if (!hasEnded) {
                end(DutyCycle.End.FINISH);
                err.flush();
            }
        }
    }

    /** Ends the process when the node can't go on. Any thread. */
    private final class Failure implements Consumer<String>, Thread.UncaughtExceptionHandler {
        @Override
        public void accept(String reason) {
            stdin.close();
            node.warnings.flush();
            say(node.unanswered() == 0 ? reason : reason + "; up to " + lost());
            halt();
        }

        @Override
        public void uncaughtException(Thread thread, Throwable bug) {
            bug.printStackTrace(err);
            accept("the " + thread.getName() + " failed: " + bug);
        }
    }

    /** Halts the JVM without its shutdown hooks, which would wait for the orderly end that has just failed. */
    private void halt() {
        err.flush();
        Runtime.getRuntime().halt(EXIT_FAILED);
    }

    private void say(String text) {
        err.println("counter: " + text);
    }
}
