package gcounter.maelstrom.run;

import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cluster.process.ProcessorUser;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.results.DelayResult;
import gcounter.maelstrom.results.RateResult;
import gcounter.maelstrom.results.RateResult.Cores;
import gcounter.maelstrom.results.RateResult.Limit;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.workload.Clients;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * What limited a test. The summary, the results and sweeps all take it from here.
 *
 * @param reason completes the sentence "The limit was"
 */
public record Bottleneck(Limit limit, String reason) {
    /** A thread or a node that uses this much of a core can't go faster. */
    private static final double FULL = 0.9;
    private static final double HALF = 0.5;
    /** From this share of the cores on, threads queue for a processor. */
    private static final double CROWDED = 0.75;
    /** A normal answer takes at most this long, plus the mean latency of {@link #HOPS} messages. */
    static final double QUICK_MILLIS = 10;
    private static final double HOPS = 6;

    /**
     * Finds the bottleneck of a test that fell short of its rate. The first rule that applies decides.
     *
     * @param missing the fraction of the scheduled operations that never began
     */
    static Bottleneck of(TestOptions options, double missing, Saturation saturation, Cores cores, Waits waits) {
        List<String> nodes = options.nodes().names();
        int clients = options.load().concurrency();
        // Little's law, if every answer were as quick as the quickest.
        boolean wereClientsEnough = options.load().rate() * waits.quickMillis() <= TimeUnit.SECONDS.toMillis(clients);

        if (waits.areMostlyTimeouts()) {
            return named(Limit.NODE, "the wait for %s that got no answer within %d s",
                    Text.count(waits.timeouts(), "request"), TimeUnit.NANOSECONDS.toSeconds(Clients.TIMEOUT));
        }
        if (saturation.down() >= HALF * missing && wereClientsEnough) {
            return named(Limit.NODE, "the %.0f %% of the time in which the clients' nodes were down",
                    saturation.down() * 100);
        }
        if (cores.workbenchThread() >= FULL) {
            return named(Limit.WORKBENCH, "the workbench, one of whose threads kept %.2f of a core busy",
                    cores.workbenchThread());
        }
        for (int node = 0; node < nodes.size(); node++) {
            if (cores.ofNode(node) >= FULL || saturation.backlogged(node) >= HALF) {
                return named(Limit.NODE, "node %s, which %sleft messages unread %.0f %% of the time", nodes.get(node),
                        ifMeasured("kept %.1f cores busy and ", cores.ofNode(node)), saturation.backlogged(node) * 100);
            }
        }

        // On a busy machine, a node's clients queue behind each other. So only the time between answers shows it slow.
        double queued = cores.areAllBusy() ? Math.max(1, (double) clients / nodes.size()) : 1;
        boolean isSlow = waits.longestMean() / queued > QUICK_MILLIS + HOPS * options.network().latency().mean();
        boolean usedMostCores = cores.workbench() + cores.ofNodesAtMost() >= CROWDED * cores.available();
        if (cores.areAllBusy() && (usedMostCores || wereClientsEnough && !isSlow)) {
            return new Bottleneck(Limit.MACHINE, cores.quota() == null ? "the machine" : "the CPU quota");
        }
        String millis = Numbers.format(waits.longestMean());
        if (isSlow) {
            int slowest = waits.meanMillis().indexOf(waits.longestMean());
            return named(Limit.NODE, "node %s, which took %s ms for an answer on average%s", nodes.get(slowest), millis,
                    ifMeasured(" and kept %.1f cores busy", cores.ofNode(slowest)));
        }
        if (saturation.starved() < missing) {
            return new Bottleneck(Limit.WORKBENCH, "the workbench, which stalled while clients were free");
        }
        return named(Limit.CONCURRENCY, "the wait for answers: no client was free %.0f %% of the time, and the slowest "
                + "node took %s ms on average. A higher --concurrency shows whether the nodes can do more",
                saturation.starved() * 100, millis);
    }

    /**
     * The limit of a stored test that did not carry its load. If it fell short of its rate, that is its
     * {@code rate.limit}. If it was only slow, it is the nodes, unless the workbench delayed or crowded them.
     */
    public static Limit of(TestResults test) {
        RateResult rate = test.rate();
        if (test.valid() != Verdict.VALID || rate == null || rate.limit() == null) {
            return Limit.NODE;
        }
        if (rate.limit() != Limit.NONE) {
            return rate.limit();
        }
        DelayResult ownDelay = test.latency().workbench();
        if (ownDelay != null && ownDelay.dominatesTail()) {
            ProcessorUser takenBy = ownDelay.processorsTakenBy();
            return takenBy == null || takenBy == ProcessorUser.WORKBENCH ? Limit.WORKBENCH : Limit.MACHINE;
        }
        Cores cores = rate.cores();
        boolean wasCrowded = cores != null && cores.busy() >= CROWDED * cores.available();
        return wasCrowded && cores.workbench() > cores.ofNodesAtMost() ? Limit.WORKBENCH : Limit.NODE;
    }

    private static String ifMeasured(String format, double figure) {
        return Double.isNaN(figure) ? "" : String.format(Locale.ROOT, format, figure);
    }

    private static Bottleneck named(Limit limit, String format, Object... values) {
        return new Bottleneck(limit, String.format(Locale.ROOT, format, values));
    }
}
