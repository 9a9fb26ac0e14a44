package gcounter.maelstrom.report;

import gcounter.lab.document.Page;
import gcounter.lab.document.plot.Chart;
import gcounter.lab.document.plot.Chart.Axis;
import gcounter.lab.document.plot.Chart.Scale;
import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.results.FaultResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.workload.Outcome;
import gcounter.maelstrom.workload.OwnDelays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/** Adds a test's charts to a page, with a bar for each fault in the colour of its {@link FaultKind}. One thread. */
record RunCharts(Page page, Analysis analysis, OwnDelays ownDelays, List<String> nodes, TestResults results) {
    private static final String[] PERCENTILES = {"green", "orange", "red", "slate"};
    private static final Axis LATENCY = new Axis("latency (ms)", Scale.LOG);
    private static final int MOST_NODES = 8;
    private static final String OWN_DELAY = "the workbench's own delay";
    private static final double NANOS_PER_MILLI = 1e6;

    void overTime() {
        throughput();
        latency("add", analysis.adds(), " In an interval with few operations, the high percentiles equal the "
                + "slowest one. Dashes show the longest delay that the workbench itself caused. Failures and timeouts "
                + "are shown below, under availability.");
        latency("read", analysis.reads(), "");
        page.chart(overTime("Availability", new Axis("succeeded (%)", Scale.LINEAR))
                .line("succeeded", "green", times(), analysis.throughput().availability()),
                "The share of the due operations that succeeded, " + perInterval());
        convergence();
    }

    private Chart overTime(String title, Axis y) {
        Chart chart = new Chart(title, new Axis("time since the test began (s)", Scale.LINEAR), y);
        for (FaultResult fault : results.faults()) {
            FaultKind kind = fault.fault();
            chart.span(kind.toString(), kind.color(), fault.begin(), results.endOf(fault));
        }
        return chart;
    }

    private double[] times() {
        return analysis.intervals().middles();
    }

    private String perInterval() {
        return "per interval of " + Numbers.format(analysis.intervals().seconds()) + " s.";
    }

    private void throughput() {
        Throughput throughput = analysis.throughput();
        Chart chart = overTime("Throughput", new Axis("operations per second", Scale.LINEAR))
                .line("ok", "green", times(), throughput.rates(Outcome.OK));
        if (throughput.any(Outcome.FAIL)) {
            chart.line("fail (certainly did not happen)", "orange", times(), throughput.rates(Outcome.FAIL));
        }
        if (throughput.any(Outcome.INFO)) {
            chart.line("info (in doubt)", "red", times(), throughput.rates(Outcome.INFO));
        }
        page.chart(chart, "Operations by the time at which they ended, " + perInterval());
    }

    private void latency(String operation, Latencies latencies, String more) {
        double[][] points = latencies.points();
        String shown = points[0].length == latencies.count() ? "All " + Numbers.format(latencies.count())
                : Numbers.format(points[0].length) + " of " + Numbers.format(latencies.count());
        Chart chart = overTime("Latency of " + operation + "s", LATENCY)
                .points("one " + operation, "blue", points[0], points[1]);
        for (int i = PERCENTILES.length - 1; i >= 0; i--) {
            double percentile = Latencies.PERCENTILES[i];
            chart.line(percentile == 100 ? "slowest" : "p" + Numbers.format(percentile), PERCENTILES[i], times(),
                    latencies.percentile(i));
        }
        chart.dashes(OWN_DELAY, "purple", times(), longestOwnDelays());
        page.chart(chart, shown + " successful " + operation + "s as points, measured from the scheduled start to the "
                + "reply. The lines are percentiles " + perInterval() + more);
    }

    /** The longest own delay in each interval, in milliseconds; NaN where there was none. */
    private double[] longestOwnDelays() {
        Intervals intervals = analysis.intervals();
        long[] nanos = new long[intervals.count()];
        for (OwnDelays.Period period : ownDelays.periods()) {
            int interval = intervals.of(period.start());
            nanos[interval] = Math.max(nanos[interval], period.longestDelay());
        }
        return LongStream.of(nanos).mapToDouble(delay -> delay == 0 ? Double.NaN : delay / NANOS_PER_MILLI).toArray();
    }

    private void convergence() {
        Chart chart = overTime("Convergence", new Axis("sum of adds not yet seen", Scale.LINEAR));
        Lags lags = analysis.lags();
        if (nodes.size() > MOST_NODES) {
            chart.line("the node farthest behind", "red", times(), lags.over(1))
                    .line("the median node", "blue", times(), lags.over(0.5));
        } else {
            for (int node = 0; node < nodes.size(); node++) {
                chart.line(nodes.get(node), Chart.color(node), times(), lags.at(node));
            }
        }
        page.chart(chart, "The sum of acknowledged adds that a read did not include; the maximum " + perInterval()
                + " It returns to zero when a node has caught up.");
    }

    void distribution() {
        double[][] adds = analysis.adds().distribution();
        double[][] reads = analysis.reads().distribution();
        double[][] own = Latencies.distribution(ownDelays.both());
        double[] ownMillis = DoubleStream.of(own[1]).map(delay -> delay == 0 ? Double.NaN : delay).toArray();
        Chart chart = distribution("Latency distribution")
                .line("adds", "blue", adds[0], adds[1])
                .line("reads", "orange", reads[0], reads[1])
                .dashes(OWN_DELAY, "purple", own[0], ownMillis);
        page.chart(chart, "Latency by percentile. The axis stretches the tail: one operation in 100 took longer than "
                + "the value at 99 %, and one in 1,000 longer than at 99.9 %. Where the dashes come close to the "
                + "lines, the operations waited for the workbench.");
    }

    /** An empty chart with the axes of a latency distribution. */
    static Chart distribution(String title) {
        return new Chart(title, new Axis("percentile", Scale.RARITY), LATENCY);
    }
}
