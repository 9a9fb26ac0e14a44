package gcounter.maelstrom.run;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.program.CpuQuota;
import gcounter.maelstrom.cli.ParsedOptions;
import gcounter.maelstrom.cluster.process.CpuUse;
import gcounter.maelstrom.results.RateResult;
import gcounter.maelstrom.results.RateResult.Limit;
import gcounter.maelstrom.run.RateReport.Pace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RateReportTest {
    private static final int CORES = 4;
    private static final Waits QUICK = answered(3.0, 5.0);
    private static final CpuUse RESTING = cpu(0.5, 0.2, List.of(0.1, 0.3), 0.1);
    private static final CpuUse CROWDED = cpu(0.5, 0.2, List.of(0.3, 0.3), 2.9);

    private static CpuUse cpu(double workbench, double thread, List<Double> nodes, double others) {
        return new CpuUse(workbench, thread, nodes, others, null, null);
    }

    private static Waits answered(Double... meanMillis) {
        return new Waits(List.of(meanMillis), 0, 0, 1);
    }

    /** Ten seconds at 1000 operations a second, with 20 clients and two nodes. */
    private static TestOptions options(String... more) {
        List<String> flags = new ArrayList<>(List.of("--rate", "1000", "--node-count", "2", "--concurrency", "10n",
                "--time-limit", "10"));
        flags.addAll(List.of(more));
        return ParsedOptions.ofTest(flags.toArray(String[]::new));
    }

    /** Takes the fractions of the time in which all clients waited, and in which the second node had a backlog. */
    private static Saturation saturation(double starved, double unread) {
        return saturation(starved, unread, 0);
    }

    private static Saturation saturation(double starved, double unread, double down) {
        int[] percent = {0};
        Saturation saturation = new Saturation(2, node -> node == 1 && percent[0] < 100 * unread);
        for (; percent[0] < 100; percent[0]++) {
            saturation.passed(1, percent[0] < 100 * starved, percent[0] < 100 * down);
        }
        return saturation;
    }

    private static RateReport report(double behind, Saturation saturation, CpuUse cpu) {
        return new RateReport(options(), new Pace(5000, 0, 10, behind), saturation, cpu, CORES, QUICK);
    }

    @Test
    void withinOnePercentNothingIsSaid() {
        RateReport report = report(0.1, saturation(1, 1), RESTING);
        assertThat(report.remark()).isEmpty();
        assertThat(report.results()).extracting(RateResult::limit, RateResult::missing, RateResult::achieved)
                .containsExactly(Limit.NONE, 0.01, 500.0);
    }

    @Test
    void warnsOfABusyMachineEvenIfTheRateWasReached() {
        assertThat(report(0, saturation(0, 0), RESTING).busyMachine()).isEmpty();
        assertThat(report(0, saturation(0, 0), cpu(0.5, 0.2, List.of(0.3, 0.3), 1)).busyMachine())
                .isEqualTo("A busy machine: 25 % of the machine was used by other programs.");
    }

    @Test
    void doesNotTakeTheNodesForOtherPrograms() {
        assertThat(report(0, saturation(0, 0), cpu(0.5, 0.2, List.of(), 1)).busyMachine()).isEmpty();
        assertThat(new RateReport(options("--nemesis", "kill"), new Pace(10_000, 0, 10, 0), saturation(0, 0), CROWDED,
                CORES, QUICK).busyMachine()).isEmpty();
    }

    @Test
    void aRateThatWasReachedDidNotFallShortThoughTheTestEndedBehind() {
        assertThat(new RateReport(options(), new Pace(10_000, 0, 10, 0.11),
                saturation(1, 0), RESTING, CORES, QUICK).remark()).isEmpty();
        assertThat(new RateReport(options(), new Pace(9_870, 0, 10, 0.11),
                saturation(1, 0), RESTING, CORES, QUICK).remark())
                .startsWith("The rate fell short by 1.3 %: 987 operations a second of 1,000.");
    }

    @Test
    void requestsWithoutAnAnswerAreNotBlamedOnABusyMachine() {
        CpuUse busy = cpu(1.5, 0.98, List.of(0.3, 0.3), 1.9);
        Waits lost = new Waits(List.of(3.0, 5001.0), 40, 0.99, 1);
        RateReport report = new RateReport(options(), new Pace(500, 0, 10, 9), saturation(1, 0), busy, CORES, lost);
        assertThat(report.remark()).isEqualTo("The rate fell short by 95.0 %: 50 operations a second of 1,000. "
                + "The limit was the wait for 40 requests that got no answer within 5 s.");
    }

    @Test
    void aTestThatWasCutShortSaysNothing() {
        RateReport report = new RateReport(options(), Pace.UNKNOWN, saturation(1, 1), RESTING, CORES, QUICK);
        assertThat(report.remark()).isEmpty();
        assertThat(report.results()).isEqualTo(RateResult.of(1000, null));
    }

    @Test
    void clientsThatAllWaitAreTheLimitWhenNobodyElseIs() {
        RateReport report = report(5, saturation(0.75, 0.4), RESTING);
        assertThat(report.results()).extracting(RateResult::limit, RateResult::missing, RateResult::clientsAllWaiting)
                .containsExactly(Limit.CONCURRENCY, 0.5, 0.75);
        assertThat(report.remark()).isEqualTo("The rate fell short by 50.0 %: 500 operations a second of 1,000. "
                + "The limit was the wait for answers: no client was free 75 % of the time, and the slowest node took "
                + "5 ms on average. A higher --concurrency shows whether the nodes can do more.");
    }

    @Test
    void clientsThatWereFreeAreNotTheLimit() {
        assertThat(report(5, saturation(0.1, 0), RESTING).remark())
                .endsWith("The limit was the workbench, which stalled while clients were free.");
    }

    @Test
    void aLongWaitIsAPlainNumber() {
        RateReport report = new RateReport(options("--latency", "500"), new Pace(200, 0, 10, 9.8),
                saturation(1, 0), RESTING, CORES, answered(900.0, 1000.0));

        assertThat(report.remark()).contains("took 1,000 ms on average");
    }

    @Test
    void aNodeThatDoesNotReadIsTheLimit() {
        RateReport report = report(5, saturation(1, 0.6), RESTING);
        assertThat(report.results().limit()).isEqualTo(Limit.NODE);
        assertThat(report.remark()).contains("node n1, which kept 0.3 cores busy and left messages unread 60 %");
    }

    @Test
    void aNodeThatKeepsACoreBusyIsTheLimit() {
        RateReport report = report(5, saturation(1, 0), cpu(0.5, 0.2, List.of(0.95, 0.1), 0));
        assertThat(report.remark()).contains("The limit was node n0");
    }

    @Test
    void aThreadOfTheWorkbenchThatKeepsACoreBusyIsTheLimit() {
        RateReport report = report(5, saturation(1, 0.9), cpu(1.5, 0.98, List.of(0.95, 0.1), 0));
        assertThat(report.results().limit()).isEqualTo(Limit.WORKBENCH);
    }

    @Test
    void aMachineWithoutACoreToSpareIsTheLimit() {
        RateReport report = report(5, saturation(1, 0.1), CROWDED);
        assertThat(report.results().limit()).isEqualTo(Limit.MACHINE);
        assertThat(report.remark()).endsWith("The limit was the machine. The machine's 4 cores were busy: the "
                + "workbench used 0.5, the nodes 0.6, other programs 2.9.");
    }

    /** Twenty clients need answers within 20 ms. */
    @Test
    void namesNobodyIfAnIdleMachineMightNotHelp() {
        Waits waits = new Waits(List.of(3.0, 30.0), 0, 0, 25);

        RateReport report =
                new RateReport(options(), new Pace(5000, 0, 10, 5), saturation(1, 0), CROWDED, CORES, waits);

        assertThat(report.remark()).contains("The limit was the wait for answers", "other programs 2.9");
    }

    @Test
    void nodesThatWereAllDownAreTheLimitOnABusyMachineToo() {
        Saturation saturation = saturation(0.5, 0, 0.4);

        assertThat(report(5, saturation, CROWDED).remark())
                .contains("The limit was the 40 % of the time in which the clients' nodes were down.");
        Waits slow = new Waits(List.of(3.0, 100.0), 0, 0, 50);
        assertThat(new RateReport(options(), new Pace(5000, 0, 10, 5), saturation, RESTING, CORES, slow).remark())
                .contains("The limit was node n1");
    }

    @Test
    void aCpuQuotaThatIsUsedUpIsTheLimit() {
        RateReport report = report(5, saturation(1, 0.1),
                new CpuUse(0.2, 0.1, List.of(0.05, 0.05), 0, new CpuQuota(0.3, Path.of("group")), null));
        assertThat(report.remark()).endsWith("The limit was the CPU quota. The CPU quota of 0.3 processors was used "
                + "up: the workbench used 0.20, the nodes 0.10, other programs 0.00.");
        assertThat(report.results().cores().quota()).isEqualTo(0.3);
    }

    @Test
    void faultsAreMentioned() {
        RateReport report = new RateReport(options("--nemesis", "pause"), new Pace(5000, 0, 10, 5),
                saturation(1, 0), RESTING, CORES, QUICK);
        assertThat(report.remark()).endsWith(". Faults may have lowered the rate too.");
    }

    @Test
    void aNodeThatSleepsIsTheLimitOnABusyMachineToo() {
        RateReport report = new RateReport(options(), new Pace(500, 0, 10, 9),
                saturation(0.99, 0), CROWDED, CORES, answered(3.0, 250.0));

        assertThat(report.results().limit()).isEqualTo(Limit.NODE);
        assertThat(report.remark()).contains("node n1, which took 250 ms for an answer on average and kept 0.3 cores");
    }

    @Test
    void theNetworksLatencyIsNoFaultOfTheNodes() {
        RateReport report = new RateReport(options("--latency", "50"), new Pace(500, 0, 10, 9),
                saturation(0.99, 0), RESTING, CORES, answered(200.0, 250.0));
        assertThat(report.results().limit()).isEqualTo(Limit.CONCURRENCY);
    }

    @Test
    void moreClientsAreSuggestedIfAFewKeepTheMachineBusy() {
        RateReport report = new RateReport(options("--concurrency", "1n"), new Pace(5000, 0, 10, 5),
                saturation(1, 0), cpu(2.4, 0.5, List.of(0.8, 0.8), 0), CORES, QUICK);
        assertThat(report.remark()).contains("The limit was the machine.", "a higher --concurrency");
    }

    @Test
    void nodesThatWereNotMeasuredAreNotCalledIdle() {
        CpuUse unknown = cpu(0.5, 0.2, List.of(), 3.5);

        assertThat(report(5, saturation(1, 1), unknown).remark())
                .endsWith("The limit was node n1, which left messages unread 100 % of the time.");
        assertThat(report(5, saturation(1, 0), unknown).remark()).endsWith("The limit was the machine.");
    }
}
