package gcounter.maelstrom.run;

import gcounter.lab.document.text.Numbers;
import gcounter.lab.program.CpuQuota;
import gcounter.lab.report.Block;
import gcounter.lab.run.Environment;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.cluster.process.CpuUse;
import gcounter.maelstrom.results.RateResult;
import gcounter.maelstrom.results.RateResult.Limit;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Compares the achieved rate with the requested one. If more than 1 % of the scheduled operations never began, it names
 * the {@link Bottleneck}.
 */
final class RateReport {
    private static final double TOLERATED = 0.01;
    private static final double NEARLY_ALWAYS = 0.9;
    /** With fewer clients per node, requests are not batched, so more clients help even on a busy machine. */
    private static final int FEW_CLIENTS = 10;

    private final TestOptions options;
    private final int nodes;
    private final Saturation saturation;
    private final RateResult.Cores cores;
    private final CpuQuota quota;
    private final Waits waits;
    private final RateResult results;
    private final String remark;

    /**
     * How far the clients got with their schedule.
     *
     * @param began   the number of operations without the final reads
     * @param warm    how many of them began after the warm-up
     * @param seconds how long clients sent operations
     * @param behind  how many seconds the operations were behind their schedule in the end
     */
    record Pace(long began, long warm, double seconds, double behind) {
        /** That of a test in which a node crashed. */
        static final Pace UNKNOWN = new Pace(0, 0, 0, 0);
    }

    RateReport(TestOptions options, Pace pace, Saturation saturation, CpuUse cpu, int processors, Waits waits) {
        this.waits = waits;
        this.options = options;
        this.nodes = options.nodes().names().size();
        this.saturation = saturation;
        this.cores = RateResult.Cores.of(cpu, processors);
        this.quota = cpu.quota();
        if (pace.seconds <= 0) {
            results = RateResult.of(options.load().rate(), null);
            remark = "";
            return;
        }
        double achieved = pace.began / pace.seconds;
        double missing = pace.behind / pace.seconds;
        Bottleneck found = missing > TOLERATED ? Bottleneck.of(options, missing, saturation, cores, waits) : null;
        Limit limit = found == null ? Limit.NONE : found.limit();
        List<Double> unread = IntStream.range(0, nodes).mapToObj(saturation::backlogged).toList();
        Double afterWarmUp =
                RateResult.afterWarmUp(options.load().rate(), pace.warm, pace.seconds - options.load().warmUp());
        results = new RateResult(options.load().rate(), achieved, afterWarmUp, missing, limit, saturation.starved(),
                unread, cores);
        remark = found == null ? "" : describeShortfall(achieved, found);
    }

    /** The intervals are random, so a test that ends behind its schedule may still have reached its rate. */
    private String describeShortfall(double achieved, Bottleneck found) {
        double shortfall = 1 - achieved / options.load().rate();
        if (shortfall > TOLERATED) {
            return text("The rate fell short by %.1f %%: %s operations a second of %s. ", shortfall * 100,
                    Numbers.format(achieved), Numbers.format(options.load().rate())) + explanation(found);
        }
        return "";
    }

    private String explanation(Bottleneck found) {
        String sentences = "The limit was " + found.reason() + ".";
        if (!options.network().nemesis().isEmpty()) {
            sentences += " Faults may have lowered the rate too.";
        }
        if (cores.areAllBusy() && cores.areNodesMeasured() && !waits.areMostlyTimeouts()) {
            sentences += coreUse();
        }
        if (found.limit() != Limit.CONCURRENCY && wouldMoreClientsHelp()) {
            sentences += " All clients were waiting, so a higher --concurrency, such as 100n, may reach more.";
        }
        return sentences;
    }

    private boolean wouldMoreClientsHelp() {
        boolean areFew = options.load().concurrency() < FEW_CLIENTS * nodes;
        return areFew && saturation.starved() >= NEARLY_ALWAYS && waits.longestMean() <= Bottleneck.QUICK_MILLIS;
    }

    private String coreUse() {
        return quota == null
                ? text(" The machine's %d cores were busy: the workbench used %.1f, the nodes %.1f, other programs "
                        + "%.1f.", cores.machine(), cores.workbench(), cores.ofNodes(), cores.others())
                : text(" The CPU quota of %s was used up: the workbench used %.2f, the nodes %.2f, other programs "
                        + "%.2f.", quota, cores.workbench(), cores.ofNodes(), cores.others());
    }

    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }

    RateResult results() {
        return results;
    }

    /** Warns if other programs used the machine. Not with kills, because a killed node's time counts as theirs. */
    String busyMachine() {
        boolean hasKills = options.network().nemesis().contains(FaultKind.KILL);
        double share = hasKills || results.cores() == null ? Double.NaN : cores.shareOfOthers();
        return Block.Warning.ofBusyMachine(Environment.disturbancesByOthers(share)).map(Block.Warning::line).orElse("");
    }

    /** Explains why the rate was not reached. Empty if it was. */
    String remark() {
        return remark;
    }
}
