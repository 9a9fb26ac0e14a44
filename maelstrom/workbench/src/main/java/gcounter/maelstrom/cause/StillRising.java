package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.PeerTotals;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Evidence that a final read is low because the test ended too soon: the nodes did not agree yet, and this one was
 * still learning of further adds at its usual pace. That shows no mistake, so the cause stays unknown.
 */
final class StillRising {
    private static final double MICROS = 1e6;
    /** The node has stopped learning if its next rise is overdue by this factor. */
    private static final double OVERDUE = 1.2;

    private StillRising() {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        if (!read.isFinal() || !read.isLow() || Set.copyOf(trace.workload().finalReads()).size() == 1) {
            return Optional.empty();
        }
        List<Delivery> rises = rises(trace, read.call());
        if (rises.size() < 2) {
            return Optional.empty();
        }
        Delivery last = rises.getLast();
        double interval = usualInterval(rises);
        if (read.call().begin() - last.time() > OVERDUE * interval) {
            return Optional.empty();
        }
        String finding = String.format(Locale.ROOT, "The value at %s was still rising at the end, about every %.1f s",
                read.node(), interval / MICROS);
        List<Step> steps = List.of(Steps.of(last, "the last rise that " + read.node() + " saw"), read.step());
        return Optional.of(new Cause(CauseKind.UNKNOWN, finding, steps, "").about(read.call()));
    }

    /** The messages from a store or a peer whose total is larger than any that the node had received before. */
    private static List<Delivery> rises(Trace trace, ClientCall read) {
        StoreLog store = trace.store();
        // A field that does not add up to the read may be a clock, which rises for ever.
        List<PeerTotals> fields = PeerTotals.receivedBy(trace, read.node(), read.begin()).stream()
                .filter(totals -> trace.isOwnAddsPlus(totals.sumOfLastAt(read.begin()), read)).toList();
        Map<StoreLog.Key, Long> largest = new HashMap<>();
        List<Delivery> rises = new ArrayList<>();
        for (Delivery delivery : trace.receivedBy(read.node(), read.begin())) {
            Packet packet = delivery.packet();
            if (store.revealsAmount(packet)) {
                StoreLog.Key key = StoreLog.Key.of(packet.request());
                if (store.amountIn(packet) > largest.getOrDefault(key, 0L)) {
                    largest.put(key, store.amountIn(packet));
                    rises.add(delivery);
                }
            } else if (packet.isBetweenNodes() && fields.stream().anyMatch(totals -> totals.risesAt(delivery.time()))) {
                rises.add(delivery);
            }
        }
        return rises;
    }

    /**
     * The median interval between rises, weighted by its length. The plain median would be too short, because one tick
     * of a timer may bring several rises.
     */
    private static double usualInterval(List<Delivery> rises) {
        long[] intervals = IntStream.range(1, rises.size())
                .mapToLong(i -> rises.get(i).time() - rises.get(i - 1).time()).sorted().toArray();
        long all = LongStream.of(intervals).sum();
        long covered = 0;
        for (long interval : intervals) {
            covered += interval;
            if (2 * covered >= all) {
                return interval;
            }
        }
        return 0;
    }
}
