package gcounter.maelstrom.cause;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Downtime;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Selects what happened until a {@link Symptom}: the node's messages around its beginning and before its end, the
 * moment from which its reads stayed wrong (the {@link Onset}), and the faults before. It selects by position and never
 * by content, so it suits any program.
 *
 * <p>Say that a node has sent or received 100 messages, at the positions 0 to 99. The last is a wrong reply to the
 * request at 60. The timeline shows:
 *
 * <pre>
 * 57 to 64   the request, with three messages before it and four after it
 *            "15 more messages"
 * 80         the last message from a peer or a service, which is the newest information that the node had
 *            "16 more messages"
 * 97 to 99   the last three messages
 * </pre>
 *
 * <p>Kills, pauses, lost messages and the first wrong read join these lines at their times.
 */
final class NodeTimeline {
    private static final int BEFORE = 3;
    private static final int AFTER = 4;
    private static final int MOST_LOSSES = 3;
    private static final int MOST_KILLS = 3;
    /** Reads may lag before an add is lost, so that loss may come a little after the onset. */
    private static final long AFTER_ONSET = TimeUnit.SECONDS.toMicros(1);
    private static final int NONE = -1;

    private final Trace trace;
    private final Symptom symptom;
    /** The node's messages until the symptom's end. Empty if the journal ends before the symptom begins. */
    private final List<Delivery> messages;
    /** The selected messages, by their positions. */
    private final NavigableMap<Integer, Step> shown = new TreeMap<>();
    /** The lines that are not among the messages. */
    private final Set<Step> events = new LinkedHashSet<>();

    private NodeTimeline(Trace trace, Symptom symptom) {
        this.trace = trace;
        this.symptom = symptom;
        Step end = symptom.end();
        boolean hasRequest = symptom.call() != null && symptom.call().request() != null;
        boolean isRecorded = hasRequest || trace.isRecorded(end.time());
        List<Delivery> untilEnd = isRecorded ? trace.messagesAt(symptom.node(), end.time()) : List.of();
        int last = positionOf(end, untilEnd);
        messages = last == NONE ? untilEnd : untilEnd.subList(0, last + 1);
    }

    /** The lines in the order of time, with one for each gap between messages. */
    static List<Step> of(Trace trace, Symptom symptom) {
        return new NodeTimeline(trace, symptom).select();
    }

    private List<Step> select() {
        ClientCall call = symptom.call();
        int begin = beginning();
        showRange(begin - BEFORE, begin + 1 + AFTER);
        int fromServer = lastFromPeerOrService();
        showRange(fromServer, fromServer + 1);
        if (trace.isRecorded(symptom.end().time())) {
            showRange(messages.size() - BEFORE, messages.size());
        } else if (!messages.isEmpty()) {
            show(Steps.event(trace.packets().getLast().sent(), "journal", "ends"));
        }
        showFaults();
        if (call != null) {
            show(Steps.ofRequest(call));
        }
        if (symptom.onset() != null) {
            ClientCall read = symptom.onset().firstWrong;
            show(Steps.ofRead(read, "from read " + read.row() + " on, each is " + symptom.onset().problem()));
        }
        show(symptom.end());
        return Stream.concat(withGaps().stream(), events.stream()).sorted(Comparator.comparingLong(Step::time))
                .toList();
    }

    /** The position at which the symptom begins: usually that of its request. Just before the first if unknown. */
    private int beginning() {
        if (symptom.kind() == Symptom.Kind.CRASH) {
            return lastOutput(); // many messages may arrive between a crash and the moment at which it is noticed
        }
        return symptom.call() == null ? messages.size() : positionOf(Steps.ofRequest(symptom.call()), messages);
    }

    private int lastOutput() {
        return Lists.transform(messages, message -> message.packet().src()).lastIndexOf(symptom.node());
    }

    private int lastFromPeerOrService() {
        return Lists.transform(messages, message -> message.packet().dest().equals(symptom.node())
                && !Names.isClient(message.packet().src())).lastIndexOf(true);
    }

    /** Shows the messages from one position until before another. It skips positions that have no message. */
    private void showRange(int from, int to) {
        for (int i = Math.max(0, from); i < Math.min(to, messages.size()); i++) {
            shown.putIfAbsent(i, Steps.of(messages.get(i)));
        }
    }

    /** Prefers the kills before the onset to later ones, and shows only losses near the onset or the symptom. */
    private void showFaults() {
        Onset onset = symptom.onset();
        boolean hasOnset = onset != null && onset.isTelling;
        long end = symptom.end().time();
        long wentWrong = hasOnset ? onset.firstWrong.end() : end;
        Stream.concat(lastKills(wentWrong), lastKills(end)).distinct().limit(MOST_KILLS).forEach(this::show);
        lastDowntime(symptom.node(), FaultKind.KILL, end).ifPresent(this::show);
        lastDowntime(symptom.node(), FaultKind.PAUSE, end).ifPresent(this::show);
        if (hasOnset) {
            showFirstLosses(Set.copyOf(trace.nodes()), onset.lastRight, Math.min(wentWrong + AFTER_ONSET, end));
        } else {
            showFirstLosses(Set.of(symptom.node()), symptom.lastServed(trace), end);
        }
    }

    /** The last kill of each node until a time, the latest first. */
    private Stream<Step> lastKills(long time) {
        return trace.nodes().stream().flatMap(node -> lastDowntime(node, FaultKind.KILL, time).stream())
                .sorted(Steps.ORDER.reversed());
    }

    private void showFirstLosses(Set<String> nodes, long from, long to) {
        trace.packets().stream().filter(Packet::isLost)
                .filter(lost -> lost.sent() >= from && lost.sent() <= to && lost.message().involvesAny(nodes))
                .limit(MOST_LOSSES).map(Steps::of).forEach(this::show);
    }

    private Optional<Step> lastDowntime(String node, FaultKind kind, long time) {
        List<Downtime> all = trace.downtimes(node, time).stream().filter(downtime -> downtime.kind() == kind).toList();
        String count = all.size() == 1 ? "" : "; " + Text.count(all.size(), kind.toString()) + " so far";
        return Streams.findLast(all.stream()).map(last -> Steps.of(last,
                "until " + (last.end() == Long.MAX_VALUE ? "the end" : Steps.seconds(last.end())) + count));
    }

    private void show(Step step) {
        int position = positionOf(step, messages);
        if (position == NONE) {
            events.add(step);
        } else {
            shown.put(position, step);
        }
    }

    private static int positionOf(Step step, List<Delivery> messages) {
        return Lists.transform(messages, message -> message.packet().id()).indexOf(step.message());
    }

    /** The selected messages, with a count for each gap. A gap of one message shows that message instead. */
    private List<Step> withGaps() {
        List<Step> steps = new ArrayList<>();
        shown.forEach((position, step) -> {
            steps.add(step);
            int next = Objects.requireNonNullElse(shown.higherKey(position), messages.size());
            List<Delivery> gap = messages.subList(position + 1, next);
            if (gap.size() == 1) {
                steps.add(Steps.of(gap.getFirst()));
            } else if (!gap.isEmpty()) {
                steps.add(Steps.event(gap.getFirst().time(), "", describe(gap)));
            }
        });
        return steps;
    }

    /** Counts the stale answers too, because they may be the only sign of a missing barrier. */
    private static String describe(List<Delivery> gap) {
        String all = Text.count(gap.size(), "more message");
        long stale = gap.stream().map(Delivery::packet).filter(Packet::isStale).count();
        return stale == 0 ? all : all + ", with " + Text.count(stale, "stale answer");
    }
}
