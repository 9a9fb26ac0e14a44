package gcounter.node;

import gcounter.node.flusher.DutyCycle;
import gcounter.node.flusher.Flusher;
import gcounter.node.flusher.StatsLine;
import gcounter.node.handler.RequestHandler;
import gcounter.node.handler.StdinHandler;
import gcounter.node.handler.Warnings;
import gcounter.node.intake.HandOver;
import gcounter.node.intake.Intake;
import gcounter.node.intake.Lane;
import gcounter.node.intake.Submitter;
import gcounter.node.wire.StreamOutbox;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import picocli.CommandLine;

/**
 * The program: connects the parts. The main thread is the handler of stdin; the flusher has its own thread.
 *
 * <p>The code that runs in a healthy cluster has classes and loops in place of lambdas. The JVM takes 8 ms of CPU time
 * to link its first lambda, and a millisecond for each further one.
 */
public final class CounterNode {
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_BAD_ARGUMENTS = 2;
    /** How long the end waits for stdout. After that time, no client waits for a reply any more. */
    private static final long END_JOIN_MILLIS = 5_000;

    private CounterNode() {}

    public static void main(String[] args) {
        Intake intake = new Intake(1, Lane.CAPACITY);
        run(args, intake, intake.lane(0));
    }

    /** Runs the node with this hand-over. A baseline brings its own. */
    public static void run(String[] args, HandOver intake, HandOver.Writer lane) {
        NodeOptions options = new NodeOptions();
        if (args.length == 0 || parse(args, options)) {
            run(options, intake, lane);
        }
    }

    /** Called only if there are arguments, because loading picocli would double the time to start. */
    private static boolean parse(String[] args, NodeOptions options) {
        CommandLine commandLine = new CommandLine(options);
        try {
            commandLine.parseArgs(args);
        } catch (CommandLine.ParameterException e) {
            fail(EXIT_BAD_ARGUMENTS, e.getMessage() + "; see --help");
        }
        if (CommandLine.printHelpIfRequested(commandLine.getParseResult())) {
            return false;
        }
        String error = options.error();
        if (error != null) {
            fail(EXIT_BAD_ARGUMENTS, error);
        }
        return true;
    }

    private static void run(NodeOptions options, HandOver intake, HandOver.Writer lane) {
        LongSupplier clock = new SystemClock();
        Warnings warnings = new Warnings(System.err, clock);
        StreamOutbox outbox = new StreamOutbox(new FileOutputStream(FileDescriptor.out));
        Flusher flusher = new Flusher(intake, outbox, clock, new Random(seed()), options.flusherSettings(), null);
        Submitter submitter = new Submitter(intake, lane, clock, options.maxWaiting);
        Failure failure = new Failure(submitter, outbox);
        Thread.setDefaultUncaughtExceptionHandler(failure);
        DutyCycle dutyCycle = new DutyCycle(flusher, intake, options.flusher == NodeOptions.Turns.combining,
                options.idle, new StatsLine(System.err, options.statsSeconds, clock), failure);
        Thread flusherThread = new Thread(dutyCycle, "flusher");
        flusherThread.start();
        Runtime.getRuntime().addShutdownHook(new Termination(dutyCycle, flusherThread, failure));

        Thread.currentThread().setName("handler");
        RequestHandler handler = new RequestHandler(submitter, warnings);
        try {
            new StdinHandler(handler, dutyCycle, options.idle, clock, warnings)
                    .run(new FileInputStream(FileDescriptor.in));
        } catch (IOException e) {
            warnings.warn("stdin can't be read: " + e.getMessage());
        }
        end(dutyCycle, DutyCycle.End.NO_INPUT, flusherThread);
        if (failure.reportUnanswered(flusherThread)) {
            Runtime.getRuntime().halt(EXIT_FAILED);
        }
    }

    /** Reports requests that got no reply, and ends the process when the node can't go on. Any thread. */
    private static final class Failure implements Consumer<String>, Thread.UncaughtExceptionHandler {
        private final Submitter submitter;
        private final StreamOutbox outbox;

        Failure(Submitter submitter, StreamOutbox outbox) {
            this.submitter = submitter;
            this.outbox = outbox;
        }

        @Override
        public void accept(String reason) {
            fail(EXIT_FAILED, unanswered() == 0 ? reason : reason + "; up to " + lost());
        }

        /** Says on stderr what an orderly end has left undone, and returns whether there is any such thing. */
        boolean reportUnanswered(Thread flusherThread) {
            if (flusherThread.isAlive()) { // the blocked write may have delivered a part of its replies
                say("stdout was not read to its end within 5 s; up to " + lost());
                return true;
            }
            if (unanswered() > 0) {
                say(lost() + ", because stdout was read too slowly, or the node was paused or ended first");
                return true;
            }
            return false;
        }

        private long unanswered() {
            return Math.max(0, submitter.requests() - outbox.repliesWritten());
        }

        private String lost() {
            return unanswered() + " of " + submitter.requests() + " requests got no reply";
        }

        @Override
        public void uncaughtException(Thread thread, Throwable bug) {
            bug.printStackTrace();
            accept("the " + thread.getName() + " failed: " + bug);
        }
    }

    /** The shutdown hook: ends the node in an orderly way after SIGTERM. */
    private static final class Termination extends Thread {
        private final DutyCycle dutyCycle;
        private final Thread flusherThread;
        private final Failure failure;

        Termination(DutyCycle dutyCycle, Thread flusherThread, Failure failure) {
            this.dutyCycle = dutyCycle;
            this.flusherThread = flusherThread;
            this.failure = failure;
        }

        @Override
        public void run() {
            end(dutyCycle, DutyCycle.End.FINISH, flusherThread);
            failure.reportUnanswered(flusherThread);
        }
    }

    private static void end(DutyCycle dutyCycle, DutyCycle.End how, Thread flusherThread) {
        dutyCycle.end(how);
        try {
            flusherThread.join(END_JOIN_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A seed that no other process has. It comes from the kernel if possible, because SecureRandom loads in 20 ms. */
    public static long seed() {
        try (FileInputStream random = new FileInputStream("/dev/urandom")) {
            return ByteBuffer.wrap(random.readNBytes(Long.BYTES)).getLong();
        } catch (IOException e) {
            return new SecureRandom().nextLong();
        }
    }

    /** Halts the JVM without its shutdown hooks, which would wait for the orderly end that has just failed. */
    private static void fail(int status, String reason) {
        say(reason);
        Runtime.getRuntime().halt(status);
    }

    private static void say(String text) {
        System.err.println("counter: " + text);
        System.err.flush();
    }
}
