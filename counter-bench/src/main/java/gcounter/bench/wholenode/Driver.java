package gcounter.bench.wholenode;

import gcounter.bench.RequestBlock;
import gcounter.lab.program.CpuClock;
import gcounter.node.intake.Doorbell;
import gcounter.services.message.JsonBuffer;
import gcounter.services.message.MalformedMessageException;
import gcounter.services.message.Reply;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Acts as a node's clients and its store: keeps a fixed number of requests in flight, and counts the replies. One
 * thread sends the requests. At the end it checks that the node has counted every add.
 */
public final class Driver {
    private static final String NODE = "n0";
    private static final int CLIENTS = 8;
    private static final int READS_FOR_AN_ADD = 2;
    private static final int COMMITS_TO_COMPILE = 105_000;
    private static final int LARGEST_WRITE = 1 << 16;
    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(30);
    /** The kernel's timers are late by up to this. */
    private static final int TIMERS_LATE_MICROS = 150;
    private static final long READY_PAUSE = TimeUnit.MILLISECONDS.toNanos(2);
    /** A node that draws a flame graph takes seconds to end. */
    private static final long END_SECONDS = 15;

    private static final byte[] OPEN = ascii("{\"id\":0,\"src\":\"c");
    private static final byte[] INIT = body("\"init\",\"node_id\":\"n0\",\"node_ids\":[\"n0\"]");
    private static final byte[] ADD = body("\"add\",\"delta\":1");
    private static final byte[] READ = body("\"read\"");
    private static final byte[] END = ascii("}}\n");

    private final Process node;
    private final NodeErrors errors;
    private final CpuClock cpuClock;
    private final OutputStream input;
    /** Fair, so that a flood of requests does not hold back the store's replies. */
    private final ReentrantLock inputLock = new ReentrantLock(true);
    private final int window;
    private final int storeMicros;
    private final StubStore store = new StubStore();
    /** Sends the store's replies, because the reader of the node's output must never block on its input. */
    private final ScheduledExecutorService answers = Executors.newSingleThreadScheduledExecutor(Driver::daemon);
    private final Doorbell doorbell = new Doorbell();
    private final JsonBuffer requests = new JsonBuffer(2 * LARGEST_WRITE);
    private long sent;
    private long added;
    private volatile long answered;
    private volatile long refused;
    private volatile long lastRead;
    private volatile boolean ended;
    private volatile ReplyTimes replyTimes = new ReplyTimes(0, 0);
    /** The sum of all laps. */
    private Lap laps = new Lap(0, 0);

    /** The node's CPU time (NaN if unknown) and its replies in a span of time. */
    record Lap(double cpuNanos, long answered) {
        double cpuMicrosPerRequest() {
            return cpuNanos / TimeUnit.MICROSECONDS.toNanos(1) / Math.max(1, answered);
        }
    }

    /** The times of arrival of a range of replies. */
    private static final class ReplyTimes {
        private final long first;
        private final long[] nanos;

        ReplyTimes(long first, int count) {
            this.first = first;
            this.nanos = new long[count];
        }

        void record(long from, long to) {
            if (to - first <= nanos.length) {
                Arrays.fill(nanos, (int) (from - first), (int) (to - first), System.nanoTime());
            }
        }
    }

    /**
     * Waits for the node's answer to init, after which it may still not be ready.
     *
     * @param node        has just been started
     * @param window      how many requests may be under way
     * @param storeMicros the store's round trip
     */
    Driver(Process node, int window, int storeMicros) {
        this.node = node;
        this.errors = new NodeErrors(node);
        this.cpuClock = new CpuClock(node.toHandle());
        this.input = node.getOutputStream();
        this.window = window;
        this.storeMicros = storeMicros;
        daemon(errors::copy).start();
        daemon(this::readOutput).start();
        ask(INIT);
        awaitAll();
    }

    private static Thread daemon(Runnable work) {
        return Thread.ofPlatform().name("driver").daemon().unstarted(work);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the part of a request between the client's number and the message's id. */
    private static byte[] body(String type) {
        return ascii("\",\"dest\":\"" + NODE + "\",\"body\":{\"type\":" + type + ",\"msg_id\":");
    }

    /** Sends reads until the node stops rejecting them. */
    public Driver ready() {
        do {
            LockSupport.parkNanos(READY_PAUSE);
            refused = 0;
            ask(READ);
            awaitAll();
        } while (refused > 0);
        return this;
    }

    /** Sends single adds until the node has compiled the code of a commit: see {@code maelstrom/node.sh}. */
    void compileCommits() {
        for (int i = 0; i < COMMITS_TO_COMPILE; i++) {
            add();
            awaitAll();
        }
    }

    /** Sends requests until the window is full. */
    void fill(Runnable ask) {
        for (int i = 0; i < window; i++) {
            ask.run();
        }
    }

    /** Asks for an add of 1, once there is room in the window. */
    public void add() {
        added++;
        ask(ADD);
    }

    /** Sends the next request of Maelstrom's mix: two reads for each add. */
    public void mixed() {
        if (sent % (READS_FOR_AN_ADD + 1) == 0) {
            add();
        } else {
            ask(READ);
        }
    }

    /** Sends a block with one write, once there is room for it in the window. */
    void send(RequestBlock block) {
        await(sent + RequestBlock.REQUESTS - window);
        sent += RequestBlock.REQUESTS;
        added += block.sum();
        write(block.lines(), block.lines().length);
    }

    /** Returns an array that gets the times of the next replies. Call it while no request is under way. */
    long[] timeReplies(int count) {
        replyTimes = new ReplyTimes(answered, count);
        return replyTimes.nanos;
    }

    /**
     * Returns what the node has done since the last call. That includes its work while others had their turns, but not
     * its compiler threads: they reach rarely used code late, and that cost does not recur.
     */
    Lap lap() {
        Lap before = laps;
        double cpu = cpuClock.read().map(reading -> (double) reading.withoutCompiling()).orElse(Double.NaN);
        laps = new Lap(cpu, answered);
        return new Lap(laps.cpuNanos - before.cpuNanos, laps.answered - before.answered);
    }

    long pid() {
        return node.pid();
    }

    /** Returns the node's CPU time so far, in nanoseconds; NaN if the system does not report it. */
    public double cpuNanos() {
        return cpuClock.read().map(reading -> (double) reading.total()).orElse(Double.NaN);
    }

    /** Waits until every request has its reply. */
    public void awaitAll() {
        send();
        await(sent);
    }

    /** Checks that the node has counted every add, and stops it. */
    public void finish() throws IOException, InterruptedException {
        awaitAll();
        ask(READ);
        awaitAll();
        input.close();
        if (!node.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
            node.destroyForcibly();
        }
        answers.shutdown();
        if (refused > 0 || lastRead != added) {
            throw new IllegalStateException("the node refused " + refused + " requests, and counted " + lastRead
                    + " of " + added);
        }
    }

    private void ask(byte[] body) {
        boolean isWindowFull = sent - answered >= window;
        if (isWindowFull || requests.length() >= LARGEST_WRITE) {
            send();
        }
        if (isWindowFull) {
            await(sent - window + 1);
        }
        requests.raw(OPEN).number(sent % CLIENTS).raw(body).number(++sent).raw(END);
    }

    private void await(long count) {
        long deadline = System.nanoTime() + TIMEOUT;
        while (answered < count) {
            doorbell.sleep(TIMEOUT, () -> answered >= count || ended);
            if (ended) {
                throw errors.ended();
            }
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("the node has answered " + answered + " of " + sent
                        + " requests, and then none for 30 s");
            }
        }
    }

    /** Sends the requests that have been asked for. */
    void send() {
        write(requests.array(), requests.length());
        requests.clear();
    }

    /** For the clients' thread and the store's. */
    private void write(byte[] lines, int length) {
        inputLock.lock();
        try {
            input.write(lines, 0, length);
            input.flush();
        } catch (IOException _) {
            throw errors.ended();
        } finally {
            inputLock.unlock();
        }
    }

    private void readOutput() {
        NodeOutput output = new NodeOutput(NODE, node.getInputStream(), this::answer, this::note);
        try {
            while (output.read()) {
                replyTimes.record(answered, output.replies());
                answered = output.replies();
                doorbell.ring();
            }
        } catch (MalformedMessageException e) {
            throw new IllegalStateException("the node has written a line that is not a message", e);
        } catch (IOException _) {
            // The node's output was closed during the read, which also means that it has ended.
        } finally {
            ended = true;
            doorbell.ring();
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // by this thread alone while requests are under way
    private void note(Reply reply) {
        if (reply.type().equals("read_ok")) {
            lastRead = reply.value();
        } else if (reply.type().equals("error")) {
            refused++;
        }
    }

    private void answer(String call) {
        long due = System.nanoTime() + TimeUnit.MICROSECONDS.toNanos(storeMicros);
        byte[] line = ascii(store.answer(call));
        var _ = answers.schedule(() -> {
            while (due - System.nanoTime() > 0) {
                Thread.yield();
            }
            write(line, line.length);
        }, storeMicros - TIMERS_LATE_MICROS, TimeUnit.MICROSECONDS);
    }
}
