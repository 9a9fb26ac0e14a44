package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Evidence that a read is low because seq-kv answered from an old state. Stale answers are normal, so they count only
 * if the node had no later answer for the key, and if their numbers add up to the read or to its error.
 */
final class StaleAnswer {
    static final String ADVICE = "To read the newest state, first write a value that was never written before.";

    private StaleAnswer() {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        StoreLog store = trace.store();
        ClientCall call = read.call();
        if (store.amountAt(call.begin()) < call.value() + read.minError()) {
            return Optional.empty(); // the newest state was too low as well, so a barrier would not have helped
        }
        List<Packet> answers = trace.receivedBy(read.node(), call.end()).stream().map(Delivery::packet)
                .filter(packet -> packet.id() < call.reply().id() && store.revealsAmount(packet)).toList();
        // Concurrent operations get later answers. So the node may have replied at any point since the request.
        boolean concurrent = !trace.concurrentWith(call).isEmpty();
        Map<StoreLog.Key, Packet> latest = new LinkedHashMap<>();
        Packet guilty = null;
        for (int i = 0; i < answers.size(); i++) {
            latest.put(StoreLog.Key.of(answers.get(i).request()), answers.get(i));
            boolean isLast = i == answers.size() - 1;
            boolean mayHaveReplied = isLast || concurrent && !answers.get(i + 1).isDeliveredBy(call.begin());
            if (!mayHaveReplied || latest.values().stream().mapToLong(store::lagOf).sum() < read.minError()) {
                continue;
            }
            boolean showsFalseBarrier = guilty != null && !guilty.request().type().equals("read");
            if (!showsFalseBarrier && addsUp(store, latest.values(), read)) {
                guilty = Collections.max(latest.values(), Comparator.comparingLong(store::lagOf));
            }
        }
        return Optional.ofNullable(guilty).map(stale -> cause(store, answers, stale, read));
    }

    /** Finds a stale answer whose number the client got, whether or not its key is known to hold the counter. */
    static Optional<Cause> passedOn(Trace trace, WrongRead read) {
        ClientCall call = read.call();
        return trace.sentDuring(call).stream().filter(request -> request.type().equals("read"))
                .flatMap(request -> request.replies().stream())
                .filter(answer -> answer.isStale() && answer.id() < call.reply().id() && answer.isDelivered())
                .filter(answer -> answer.field("value").asLong(0) == call.value())
                .filter(answer -> read.isOffBy(answer.message().newest().asLong(0) - call.value()))
                .findFirst().map(stale -> cause(trace.store(), List.of(), stale, read));
    }

    private static boolean addsUp(StoreLog store, Collection<Packet> answers, WrongRead read) {
        long lag = answers.stream().mapToLong(store::lagOf).sum();
        long sum = answers.stream().mapToLong(store::amountIn).sum();
        return sum == read.call().value() || read.isOffBy(lag) && read.hasDistinctiveError();
    }

    private static Cause cause(StoreLog store, List<Packet> answers, Packet stale, WrongRead read) {
        List<Step> steps = new ArrayList<>(List.of(Steps.of(stale.request()), read.step()));
        store.lastWriteBefore(stale).ifPresent(write -> steps.add(Steps.of(write.request(), "the write it missed")));
        if (stale.request().type().equals("read")) {
            steps.add(Steps.of(stale));
        } else {
            steps.add(Steps.of(stale, "stale: a " + stale.request().type() + " that changes nothing is no barrier"));
            answers.reversed().stream()
                    .filter(answer -> answer.id() < stale.request().id() && answer.type().equals("read_ok"))
                    .filter(answer -> store.amountIn(answer) == store.amountIn(stale))
                    .findFirst().ifPresent(answer -> steps.add(Steps.of(answer)));
        }
        String right = stale.isRewind() ? "as Maelstrom's does, and even went back in time" : "as it may";
        String finding = stale.src() + " answered " + read.node() + " from an old state, " + right;
        return new Cause(CauseKind.STALE_ANSWER, finding, steps, ADVICE);
    }
}
