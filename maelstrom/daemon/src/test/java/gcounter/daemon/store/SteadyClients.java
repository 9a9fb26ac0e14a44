package gcounter.daemon.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;

/** Clients of two nodes that add 1 at a fixed rate, whatever the nodes answer. Times are milliseconds. */
final class SteadyClients {
    static final int NODES = 2;
    static final int NEVER = Integer.MAX_VALUE;

    private static final int TICK = 10;
    private static final int RETRY_PAUSE = 100;

    private final Habits habits;
    private final IntFunction<SimulatedDaemon> nodes;
    private final Timeline time;
    private final Random random;
    private final List<Add> adds = new ArrayList<>();
    private long attempts;
    private boolean stopped;

    /**
     * How the clients behave.
     *
     * @param hedgeAfter  the time after which they send an unanswered add a second time, or {@link #NEVER}
     * @param changesNode whether hedges and repeats go to the other node
     * @param retries     whether they repeat an add after each error, until it succeeds
     * @param lostReplies the part of the acknowledged adds that they repeat nevertheless
     */
    record Habits(boolean hasKeys, int hedgeAfter, boolean changesNode, boolean retries, double lostReplies) {
        /** How many requests an add takes while the nodes answer within this time. */
        double requestsPerAdd(int latency) {
            return 1 + (hedgeAfter < latency ? 1 : 0) + lostReplies;
        }
    }

    private static final class Add {
        private final String key;
        private final long begunAt;
        private int node;
        private int unanswered;
        private long acknowledgedAt = NEVER;

        Add(int number, long begunAt) {
            this.key = "add-" + number;
            this.begunAt = begunAt;
            this.node = number % NODES;
        }

        boolean isAcknowledged() {
            return acknowledgedAt != NEVER;
        }
    }

    SteadyClients(Habits habits, IntFunction<SimulatedDaemon> nodes, Timeline time, Random random) {
        this.habits = habits;
        this.nodes = nodes;
        this.time = time;
        this.random = random;
    }

    /** Sends so many adds per second from now on, half of them to each node. */
    void start(double rate) {
        tick(rate, time.now());
    }

    private void tick(double rate, long startedAt) {
        if (stopped) {
            return;
        }
        while (adds.size() < rate * (time.now() - startedAt) / 1000) {
            begin();
        }
        time.after(TICK, () -> tick(rate, startedAt));
    }

    /** Begins no more adds. Those that have begun are still repeated. */
    void stop() {
        stopped = true;
    }

    private void begin() {
        Add add = new Add(adds.size(), time.now());
        adds.add(add);
        send(add);
        if (habits.hedgeAfter == 0) {
            repeat(add);
        } else if (habits.hedgeAfter != NEVER) {
            time.after(habits.hedgeAfter, () -> {
                if (!add.isAcknowledged()) {
                    repeat(add);
                }
            });
        }
    }

    private void repeat(Add add) {
        if (habits.changesNode) {
            add.node = (add.node + 1) % NODES;
        }
        send(add);
    }

    private void send(Add add) {
        attempts++;
        add.unanswered++;
        SimulatedDaemon node = nodes.apply(add.node);
        if (habits.hasKeys) {
            node.addOnce(add.key, 1, succeeded -> onReply(add, succeeded));
        } else {
            node.add(1, succeeded -> onReply(add, succeeded));
        }
    }

    private void onReply(Add add, boolean succeeded) {
        add.unanswered--;
        if (add.isAcknowledged()) {
            return;
        }
        if (succeeded) {
            add.acknowledgedAt = time.now();
            if (random.nextDouble() < habits.lostReplies) {
                time.after(random.nextInt(5000), () -> repeat(add));
            }
        } else if (habits.retries && add.unanswered == 0) {
            time.after(RETRY_PAUSE, () -> repeat(add));
        }
    }

    long begun() {
        return adds.size();
    }

    long attempts() {
        return attempts;
    }

    /** How many adds were first acknowledged in this time. */
    long successes(long from, long to) {
        return adds.stream().filter(add -> add.acknowledgedAt >= from && add.acknowledgedAt < to).count();
    }

    /** The part of the adds that began in this time that has been acknowledged. */
    double acknowledgedPart(long from, long to) {
        return adds.stream().filter(add -> add.begunAt >= from && add.begunAt < to)
                .mapToInt(add -> add.isAcknowledged() ? 1 : 0).average().orElseThrow();
    }
}
