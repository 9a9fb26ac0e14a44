package gcounter.maelstrom.run;

import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.cluster.process.CpuUse;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.results.RateResult;
import gcounter.maelstrom.results.RateResult.Limit;
import gcounter.maelstrom.workload.Clients;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Compares the achieved rate with the requested one. If more than 1 % of the scheduled operations never began, it names
 * the bottleneck. The first rule that applies decides:
 * <ol>
 * <li>{@code node}: clients spent at least half of their waiting time on requests that got no answer.
 * <li>{@code node}: all nodes with clients were down for at least half as long as the test fell behind. The clients
 *     would have reached the rate with the nodes' quickest answers.
 * <li>{@code workbench}: one of its threads used at least 90 % of a core.
 * <li>{@code node}: a node used at least 90 % of a core, or left messages unread at least half of the time.
 * <li>{@code machine}: the test lacked processors. In addition, it used at least three quarters of the cores, or the
 *     nodes' answers show that an idle machine could have reached the rate.
 * <li>{@code node}: the test did not lack processors, and a node's mean answer took longer than 10 ms plus six times
 *     {@code --latency}. The remark says that the node sleeps if it ran or waited for a processor less than half of
 *     the time.
 * <li>{@code workbench}: the test fell further behind than the time without a free client explains, so the workbench
 *     stalled.
 * <li>{@code concurrency}: all clients were waiting for replies. One test can't show whether more clients would help,
 *     because a node may limit its own rate.
 * </ol>
 *
 * <p>A test <i>lacks processors</i> if at least 95 % of the cores were busy, and one of two things holds. Either the
 * test used at least three quarters of the cores, or the workbench ran or waited for a processor at least 90 % of the
 * time. Under a CPU quota, the quota takes the place of the number of cores.
 */
final class RateReport {
    private static final double TOLERATED = 0.01;
    private static final double FULL = 0.9;
    private static final double UNREAD = 0.5;
    private static final double UNANSWERED = 0.5;
    private static final double ALL_CORES = 0.95;
    /** A test that uses this share of the cores needs them, whether or not its waits are known. */
    private static final double MOST_CORES = 0.75;
    /** A node mostly sleeps if on average fewer of its threads run or wait for a processor. */
    private static final double MOSTLY = 0.5;
    /** A normal reply takes at most QUICK milliseconds, plus the mean latency of HOPS messages. */
    private static final double QUICK = 10;
    private static final double HOPS = 6;
    /** With fewer clients per node, requests are not batched, so more clients help even on a busy machine. */
    private static final int FEW_CLIENTS = 10;

    private final TestOptions options;
    private final List<String> nodes;
    private final Saturation saturation;
    private final CpuUse cpu;
    /** The cores that the test may use: the machine's, or a CPU quota. */
    private final double cores;
    private final Waits waits;
    private final RateResult results;
    private String remark = "";

    /**
     * @param began   the number of operations without the final reads, or -1 if a node crashed
     * @param seconds how long clients sent operations
     * @param behind  how many seconds the operations were behind their schedule in the end
     */
    RateReport(TestOptions options, long began, double seconds, double behind, Saturation saturation, CpuUse cpu,
               int cores, Waits waits) {
        this.waits = waits;
        this.options = options;
        this.nodes = options.nodes().names();
        this.saturation = saturation;
        this.cpu = cpu;
        this.cores = cpu.quota() == null ? cores : cpu.quota().processors();
        boolean isMeasured = began >= 0 && seconds > 0;
        results = isMeasured ? compare(began / seconds, behind / seconds) : RateResult.of(options.load().rate(), null);
    }

    /**
     * @param achieved operations a second
     * @param missing  the final backlog, as a fraction of the test's duration
     */
    private RateResult compare(double achieved, double missing) {
        Bottleneck limit = missing > TOLERATED ? limit(missing) : null;
        // The intervals are random, so a test that ends behind its schedule may still have reached its rate.
        double shortfall = 1 - achieved / options.load().rate();
        if (limit != null && shortfall > TOLERATED) {
            remark = text("The rate fell short by %.1f %%: %s operations a second of %s. ", shortfall * 100,
                    Numbers.format(achieved), Numbers.format(options.load().rate())) + explanation(limit);
        }
        List<Double> unread = IntStream.range(0, nodes.size()).mapToObj(saturation::backlogged).toList();
        return new RateResult(options.load().rate(), achieved, missing, limit == null ? Limit.NONE : limit.kind(),
                saturation.starved(), unread, usedCores());
    }

    private String explanation(Bottleneck limit) {
        String sentences = "The limit was " + limit.reason() + ".";
        if (!options.network().nemesis().isEmpty()) {
            sentences += " Faults may have lowered the rate too.";
        }
        boolean mayLackProcessors = lackedProcessors() || limit.kind() == Limit.CONCURRENCY && noCoreLeft();
        if (mayLackProcessors && !wentUnanswered()) {
            sentences += coreUse();
        }
        if (limit.kind() != Limit.CONCURRENCY && wouldMoreClientsHelp()) {
            sentences += " All clients were waiting, so a higher --concurrency, such as 100n, may reach more.";
        }
        return sentences;
    }

    private boolean wouldMoreClientsHelp() {
        boolean areFew = options.load().concurrency() < FEW_CLIENTS * nodes.size();
        return areFew && saturation.starved() >= FULL && Collections.max(waits.meanMillis()) <= QUICK;
    }

    private boolean wentUnanswered() {
        return waits.timeoutShare() >= UNANSWERED;
    }

    private RateResult.Cores usedCores() {
        Double quota = cpu.quota() == null ? null : cores;
        return new RateResult.Cores((int) Math.ceil(cores), quota, cpu.workbench(), cpu.thread(), cpu.nodes(),
                cpu.others());
    }

    private String coreUse() {
        return cpu.quota() == null
                ? text(" The machine's %.0f cores were busy: the workbench used %.1f, the nodes %.1f, other programs "
                        + "%.1f.", cores, cpu.workbench(), cpu.ofNodes(), cpu.others())
                : text(" The CPU quota of %s was used up: the workbench used %.2f, the nodes %.2f, other programs "
                        + "%.2f.", cpu.quota(), cpu.workbench(), cpu.ofNodes(), cpu.others());
    }

    private record Bottleneck(Limit kind, String reason) {
    }

    private Bottleneck limit(double missing) {
        int slowest = IntStream.range(0, nodes.size()).boxed().max(Comparator.comparingDouble(this::load))
                .orElseThrow();
        if (wentUnanswered()) {
            return new Bottleneck(Limit.NODE, text("the wait for %s that got no answer within %d s",
                    Text.count(waits.timeouts(), "request"), TimeUnit.NANOSECONDS.toSeconds(Clients.TIMEOUT)));
        } else if (2 * saturation.down() >= missing && wereClientsEnough()) {
            return new Bottleneck(Limit.NODE, text("the %.0f %% of the time in which the clients' nodes were down",
                    saturation.down() * 100));
        } else if (cpu.thread() >= FULL) {
            return new Bottleneck(Limit.WORKBENCH,
                    text("the workbench, one of whose threads kept %.2f of a core busy", cpu.thread()));
        } else if (load(slowest) >= 1) {
            return new Bottleneck(Limit.NODE, text("node %s, which kept %.1f cores busy and left messages unread %.0f "
                    + "%% of the time", nodes.get(slowest), cores(slowest), saturation.backlogged(slowest) * 100));
        } else if (lackedProcessors() && (usedMostCores() || couldIdleMachineKeepUp())) {
            return new Bottleneck(Limit.MACHINE, cpu.quota() == null ? "the machine" : "the CPU quota");
        }
        List<Double> means = waits.meanMillis();
        int latest = means.indexOf(Collections.max(means));
        if (means.get(latest) > normalMillis() && !lackedProcessors()) {
            return new Bottleneck(Limit.NODE, text("node %s, which took %s ms for an answer on average and kept %.1f "
                    + "cores busy%s", nodes.get(latest), Numbers.format(means.get(latest)), cores(latest),
                    whySlow(latest)));
        }
        if (saturation.starved() < missing) {
            return new Bottleneck(Limit.WORKBENCH, "the workbench, which stalled while clients were free");
        }
        return new Bottleneck(Limit.CONCURRENCY, text("the wait for answers: no client was free %.0f %% of the time, "
                + "and the slowest node took %s ms on average. A higher --concurrency shows whether the nodes can do "
                + "more", saturation.starved() * 100, Numbers.format(means.get(latest))));
    }

    /** A node that sleeps uses as little CPU time as one that gets no processor. Only its wait tells them apart. */
    private String whySlow(int node) {
        double waiting = cpu.waits().ofNode(node);
        if (waiting >= MOSTLY) {
            return ": it often waited for a processor";
        }
        return cores(node) + waiting < MOSTLY ? ": it sleeps or waits for something" : "";
    }

    /** A node's waits don't count, because they may be those of a thread that no request depends on. */
    private boolean lackedProcessors() {
        boolean workbenchKeptAsking = cpu.workbench() + cpu.waits().workbench() >= FULL;
        return noCoreLeft() && (usedMostCores() || workbenchKeptAsking);
    }

    private boolean usedMostCores() {
        return cpu.workbench() + cpu.ofNodes() >= MOST_CORES * cores;
    }

    /** A node that gives less than one answer in the time of a normal one may be as slow on an idle machine. */
    private boolean couldIdleMachineKeepUp() {
        double millisBetweenAnswers = Collections.max(waits.meanMillis()) * nodes.size() / options.load().concurrency();
        return wereClientsEnough() && millisBetweenAnswers <= normalMillis();
    }

    /** Whether the clients could reach the rate if all answers were as quick as the quickest (Little's law). */
    private boolean wereClientsEnough() {
        double needed = options.load().rate() * waits.quickMillis() / TimeUnit.SECONDS.toMillis(1);
        return needed <= options.load().concurrency();
    }

    private double normalMillis() {
        return QUICK + HOPS * options.network().latency().mean();
    }

    private boolean noCoreLeft() {
        return cpu.all() >= ALL_CORES * cores;
    }

    /** A node's load, scaled so that 1 or more makes it the bottleneck. */
    private double load(int node) {
        return Math.max(cores(node) / FULL, saturation.backlogged(node) / UNREAD);
    }

    private double cores(int node) {
        return node < cpu.nodes().size() ? cpu.nodes().get(node) : 0;
    }

    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }

    RateResult results() {
        return results;
    }

    /** Explains why the rate was not reached. Empty if it was. */
    String remark() {
        return remark;
    }
}
