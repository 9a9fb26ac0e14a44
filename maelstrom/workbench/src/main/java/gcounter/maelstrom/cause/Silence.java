package gcounter.maelstrom.cause;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.console.Text;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A node whose clients got no answer from some time to the end of the test.
 *
 * @param since      the time of the last answer, or 0 if there was none
 * @param operations how many began later; at least one of them timed out
 */
record Silence(String node, long since, int operations) {
    /** All such nodes, the earliest first. It needs no journal. */
    static List<Silence> of(Trace trace) {
        Map<String, Long> lastAnswer = new HashMap<>();
        trace.nodes().forEach(node -> lastAnswer.put(node, 0L));
        trace.allCalls().filter(ClientCall::isAnswered)
                .forEach(call -> lastAnswer.merge(call.node(), call.end(), Math::max));
        List<ClientCall> later = trace.allCalls()
                .filter(call -> !call.isAnswered() && call.begin() >= lastAnswer.get(call.node())).toList();
        Multiset<String> begun = HashMultiset.create(Lists.transform(later, ClientCall::node));
        return later.stream().filter(ClientCall::hasTimedOut).map(ClientCall::node).distinct()
                .map(node -> new Silence(node, lastAnswer.get(node), begun.count(node)))
                .sorted(Comparator.comparingLong(Silence::since)).toList();
    }

    String sentence() {
        return "Since " + Steps.seconds(since) + ", no client of " + node + " got an answer in time ("
                + Text.count(operations, "request") + ").";
    }
}
