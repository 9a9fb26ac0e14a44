package gcounter.maelstrom.sweep;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cluster.process.ProcessorUser;
import gcounter.maelstrom.report.ResultFigure;
import gcounter.maelstrom.results.DelayResult;
import gcounter.maelstrom.results.RateResult;
import gcounter.maelstrom.results.TestResults;
import java.util.List;
import java.util.Optional;

/**
 * A reason other than the nodes why a test did not carry its rate. If at least half of the failed tests above a knee
 * have such a reason, the knee is only a lower bound, and the sweep says "at least".
 * <ul>
 * <li><b>The workbench</b> is the reason if it limited the rate, or if its own delay made up most of the slowest
 * operations' latency. It is also the reason if three quarters of the cores were busy, and it used more of them than
 * all nodes together.
 * <li><b>The machine</b> is the reason if the rate fell short and no core was free. It is also the reason if the
 * workbench's delay was a wait for processors that the nodes or other programs had taken.
 * <li><b>The clients</b> are the reason if the rate fell short and all of them were waiting. There is one exception.
 * If half of the clients would have been enough at the mean latency of a lower rate, the nodes' answers have slowed
 * down. The knee is then the nodes' own, provided that the workbench and the machine had time to spare.
 * </ul>
 *
 * <p>A test that is not valid, or whose rate a node limited, has no such reason.
 */
enum OutsideLimit {
    WORKBENCH("the workbench gave out before the nodes did"),
    MACHINE("the machine had no processor to spare"),
    CLIENTS("all clients were waiting for answers");

    /** From this share of the cores on, threads queue for a processor, and that shows in the tail. */
    private static final double CROWDED = 0.75;

    /** Clients and threads that are busy for less than this fraction of the time have room for more. */
    private static final double ROOM = 0.5;
    private static final double MILLIS = 1000;

    private final String reason;

    OutsideLimit(String reason) {
        this.reason = reason;
    }

    /** A clause, such as "the machine had no processor to spare". */
    String reason() {
        return reason;
    }

    /**
     * Returns the limit of tests that were not carried, unless most of them failed because of the nodes.
     *
     * @param steps all tests of their series
     */
    static Optional<OutsideLimit> of(List<TestFigures> failed, List<RateStep> steps) {
        double quickest = steps.stream().filter(RateStep::keptUp).mapToDouble(RateStep::meanAtMost)
                .filter(Double::isFinite).min().orElse(Double.NaN);
        List<OutsideLimit> limits = failed.stream().flatMap(test -> of(test.results(), quickest).stream()).sorted()
                .toList();
        boolean areEnough = !limits.isEmpty() && 2 * limits.size() >= failed.size();
        return areEnough ? Optional.of(limits.get(0)) : Optional.empty();
    }

    /** @param quickest the series' best mean latency, in milliseconds; NaN if it kept up with no rate */
    private static Optional<OutsideLimit> of(TestResults test, double quickest) {
        RateResult rate = test.rate();
        if (test.valid() != Verdict.VALID || rate == null || rate.limit() == null) {
            return Optional.empty();
        }
        return switch (rate.limit()) {
            case NODE -> Optional.empty();
            case WORKBENCH -> Optional.of(WORKBENCH);
            case MACHINE -> Optional.of(crowdsOutTheNodes(rate.cores()) ? WORKBENCH : MACHINE);
            case CONCURRENCY -> ofWaitingClients(test, quickest);
            case NONE -> ofLatency(test);
        };
    }

    /**
     * The limit of a test whose clients were all waiting. If few of them would have been enough at the latency of a
     * lower rate (Little's law), then the answers have become slower under load, and the nodes are saturated.
     */
    private static Optional<OutsideLimit> ofWaitingClients(TestResults test, double quickest) {
        RateResult rate = test.rate();
        if (crowdsOutTheNodes(rate.cores())) {
            return Optional.of(WORKBENCH);
        }
        double clientsNeeded = ResultFigure.THROUGHPUT.of(test) * quickest / MILLIS;
        boolean wereEnough = test.test() != null && clientsNeeded < ROOM * test.test().concurrency();
        boolean workbenchHadRoom = rate.cores() != null && rate.cores().workbenchThread() < ROOM;
        boolean othersLeftRoom = rate.cores() != null && rate.cores().others() < ROOM * rate.cores().available();
        return wereEnough && workbenchHadRoom && othersLeftRoom ? Optional.empty() : Optional.of(CLIENTS);
    }

    /** The limit of a test that kept up with its rate, but was too slow. */
    private static Optional<OutsideLimit> ofLatency(TestResults test) {
        DelayResult ownDelay = test.latency().workbench();
        if (ownDelay == null || !ownDelay.dominatesTail()) {
            return crowdsOutTheNodes(test.rate().cores()) ? Optional.of(WORKBENCH) : Optional.empty();
        }
        ProcessorUser takenBy = ownDelay.processorsTakenBy();
        return Optional.of(takenBy == null || takenBy == ProcessorUser.WORKBENCH ? WORKBENCH : MACHINE);
    }

    /** Whether processors were scarce, and the workbench used more of them than all nodes together. */
    private static boolean crowdsOutTheNodes(RateResult.Cores cores) {
        if (cores == null) {
            return false;
        }
        double nodes = cores.nodes().stream().mapToDouble(Double::doubleValue).sum();
        double busy = cores.workbench() + nodes + cores.others();
        return busy >= CROWDED * cores.available() && cores.workbench() > nodes;
    }
}
