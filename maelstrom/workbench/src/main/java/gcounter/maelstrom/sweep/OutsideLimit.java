package gcounter.maelstrom.sweep;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.DelayResult;
import gcounter.maelstrom.results.RateResult;
import gcounter.maelstrom.results.TestResults;
import java.util.List;
import java.util.Optional;

/** A reason other than the nodes why a test did not carry its rate. */
enum OutsideLimit {
    WORKBENCH("the workbench gave out before the nodes did"),
    MACHINE("the machine had no processor to spare"),
    CLIENTS("all clients were waiting, although the nodes had time");

    /** From this share of the cores on, threads queue for a processor, and that shows in the tail. */
    private static final double CROWDED = 0.75;

    private final String reason;

    OutsideLimit(String reason) {
        this.reason = reason;
    }

    /** A clause, such as "the machine had no processor to spare". */
    String reason() {
        return reason;
    }

    /** Returns the limit of tests that were not carried, unless most of them failed because of the nodes. */
    static Optional<OutsideLimit> of(List<TestFigures> failed) {
        List<OutsideLimit> limits = failed.stream().flatMap(test -> of(test.results()).stream()).sorted().toList();
        boolean areEnough = !limits.isEmpty() && 2 * limits.size() >= failed.size();
        return areEnough ? Optional.of(limits.get(0)) : Optional.empty();
    }

    private static Optional<OutsideLimit> of(TestResults test) {
        RateResult rate = test.rate();
        if (test.valid() != Verdict.VALID || rate == null || rate.limit() == null) {
            return Optional.empty();
        }
        return switch (rate.limit()) {
            case NODE -> Optional.empty();
            case WORKBENCH -> Optional.of(WORKBENCH);
            case MACHINE -> Optional.of(crowdsOutTheNodes(rate.cores()) ? WORKBENCH : MACHINE);
            case CONCURRENCY -> Optional.of(crowdsOutTheNodes(rate.cores()) ? WORKBENCH : CLIENTS);
            case NONE -> ofLatency(test);
        };
    }

    /** The limit of a test that kept up with its rate, but was too slow. */
    private static Optional<OutsideLimit> ofLatency(TestResults test) {
        DelayResult ownDelay = test.latency().workbench();
        boolean isOwn = ownDelay != null && ownDelay.dominatesTail();
        return isOwn || crowdsOutTheNodes(test.rate().cores()) ? Optional.of(WORKBENCH) : Optional.empty();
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
