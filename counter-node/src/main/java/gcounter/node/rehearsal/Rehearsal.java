package gcounter.node.rehearsal;

import gcounter.node.handler.JsonTree;
import gcounter.node.handler.Stdin;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Runs a node's code before the first client does. A JVM loads, links, interprets and compiles code when it is first
 * used, and that makes the slowest replies of a fast test. A test starts its clients after {@code init_ok}. So a
 * private instance first serves a {@link Script} of about 2,500 requests in memory. It shares nothing with the real
 * instance but its classes.
 *
 * <p><b>It ends</b> with the script, at the time limit, or when another message arrives, because then somebody waits.
 * So a node that restarts during a test rehearses only until a request or a peer's gossip reaches it.
 * An exception on any of its threads ends it too, with a warning: the real instance can serve without it.
 *
 * <p><b>It is skipped</b> if the cluster has more than four nodes for each processor. The nodes of a test share one
 * machine, and would only take the processors from each other.
 */
public final class Rehearsal {
    /** The default time limit. The training of the class-data archive raises it, so that the whole script runs. */
    public static final int MILLIS = Math.max(0, Integer.getInteger("gcounter.rehearsal", 500));

    private static final int MOST_NODES_PER_PROCESSOR = 4;
    /** The time between two looks at stdin. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A kind of node. */
    @FunctionalInterface
    public interface Node {
        /** Makes an instance, serves the input to its end, and leaves no thread behind. */
        void serve(InputStream in, OutputStream out, LongSupplier clock) throws IOException;
    }

    private Rehearsal() {}

    /**
     * Waits for init and rehearses. It leaves init in stdin, for the real instance.
     *
     * @param millis the time limit; 0 for no rehearsal
     * @param err    gets the report of a failure
     */
    public static void run(Stdin stdin, int millis, Node node, PrintStream err) throws IOException {
        if (millis == 0) {
            return;
        }
        byte[] arrived = stdin.peek();
        long limit = TimeUnit.MILLISECONDS.toNanos(millis);
        long deadline = System.nanoTime() + limit - limit / 10; // the rest is for the real instance to answer
        if (!isWorthwhile(arrived, Runtime.getRuntime().availableProcessors())) {
            return;
        }
        Script script = new Script();
        Thread thread = Thread.ofPlatform().group(new Threads(script, err)).name("rehearsal").daemon()
                .start(() -> play(script, node));
        try {
            while (thread.isAlive() && !script.isClosed() && System.nanoTime() - deadline < 0
                    && !isAwaited(stdin, arrived.length)) {
                TimeUnit.NANOSECONDS.timedJoin(thread, Math.min(POLL_NANOS, deadline - System.nanoTime()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        script.close(); // the private instance ends by itself, so a slow one does not delay init_ok
    }

    /** Whether the input is the init of a small cluster, and nothing else. */
    static boolean isWorthwhile(byte[] input, int processors) {
        try {
            JsonNode body = new JsonTree().read(input, 0, input.length).path("body");
            boolean isInit = body.path("type").asString("").equals("init");
            return isInit && body.path("node_ids").size() <= MOST_NODES_PER_PROCESSOR * processors;
        } catch (JacksonException _) {
            return false; // several lines, or a bad one, which the real instance reports
        }
    }

    /** Whether more than init has arrived, or the node is ending. */
    private static boolean isAwaited(Stdin stdin, int initLength) throws IOException {
        return stdin.isClosed() || stdin.available() > initLength;
    }

    private static void play(Script script, Node node) {
        try {
            node.serve(new Stdin(script), script.output(), script::now);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The private instance's threads inherit this group, which keeps their exceptions from the process's handler. */
    private static final class Threads extends ThreadGroup {
        private final Script script;
        private final PrintStream err;

        Threads(Script script, PrintStream err) {
            super("rehearsal");
            this.script = script;
            this.err = err;
        }

        @Override
        public void uncaughtException(Thread thread, Throwable bug) {
            err.println("counter: the rehearsal has failed, so the first requests will be slow: " + bug);
            script.close();
        }
    }
}
