package gcounter.maelstrom.cause;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Downtime;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects what happened at a node until a {@link Symptom}: the messages around its beginning and before its end, lost
 * messages, and the last kill and pause. It selects by position and never by content, so it suits any program.
 */
final class NodeTimeline {
    private static final int BEFORE = 3;
    private static final int AFTER = 4;
    private static final int NONE = -1;

    private final Trace trace;
    private final Symptom symptom;
    /** The node's messages until the symptom's end. Empty if the journal ends before the symptom begins. */
    private final List<Delivery> messages;
    /** The selected messages, by their positions. */
    private final NavigableMap<Integer, Step> shown = new TreeMap<>();
    /** The lines that are not among the messages. */
    private final List<Step> events = new ArrayList<>();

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
        int request = call == null ? messages.size() : positionOf(Steps.ofRequest(call), messages);
        // Many messages may arrive between a crash and the moment at which the workbench notices it.
        int begin = symptom.kind() == Symptom.Kind.CRASH ? lastOutput() : request;
        showRange(begin - BEFORE, begin + 1 + AFTER);
        int news = lastNews();
        showRange(news, news + 1);
        showLosses(begin);
        if (trace.isRecorded(symptom.end().time())) {
            showRange(messages.size() - BEFORE, messages.size());
        } else if (!messages.isEmpty()) {
            show(Steps.event(Iterables.getLast(trace.packets()).sent(), "journal", "ends"));
        }
        showLastDowntime(FaultKind.KILL);
        showLastDowntime(FaultKind.PAUSE);
        if (call != null) {
            show(Steps.ofRequest(call));
            LaggingReads.firstBefore(trace, call).ifPresent(read -> show(Steps.ofRead(read,
                    "from read " + read.row() + " on, each is below the acknowledged sum")));
        }
        show(symptom.end());
        return Stream.concat(withGaps().stream(), events.stream()).sorted(Comparator.comparingLong(Step::time))
                .toList();
    }

    private int lastOutput() {
        return Lists.transform(messages, message -> message.packet().src()).lastIndexOf(symptom.node());
    }

    /** The last message from a peer or a service. */
    private int lastNews() {
        return Lists.transform(messages, message -> message.packet().dest().equals(symptom.node())
                && !Names.isClient(message.packet().src())).lastIndexOf(true);
    }

    private void showRange(int from, int to) {
        for (int i = Math.max(0, from); i < Math.min(to, messages.size()); i++) {
            shown.putIfAbsent(i, Steps.of(messages.get(i)));
        }
    }

    /** Shows the first lost message after a position, and the last one of all. */
    private void showLosses(int begin) {
        List<Integer> lost = IntStream.range(0, messages.size()).filter(i -> trace.isLost(messages.get(i).packet()))
                .boxed().toList();
        lost.stream().filter(i -> i > begin).findFirst().ifPresent(first -> showRange(first, first + 1));
        if (!lost.isEmpty()) {
            Step last = Steps.of(messages.get(Iterables.getLast(lost)));
            show(Steps.noted(last, last.note() + lastOf(lost.size(), "lost message")));
        }
    }

    private void showLastDowntime(FaultKind kind) {
        List<Downtime> all = trace.downtimes(symptom.node(), symptom.end().time()).stream()
                .filter(downtime -> downtime.kind() == kind).toList();
        if (!all.isEmpty()) {
            Downtime last = Iterables.getLast(all);
            String end = last.end() == Long.MAX_VALUE ? "the end" : Steps.seconds(last.end());
            show(Steps.noted(Steps.of(last), "until " + end + lastOf(all.size(), kind.toString())));
        }
    }

    private static String lastOf(int count, String noun) {
        return count == 1 ? "" : "; " + Text.count(count, noun) + " so far";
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

    private List<Step> withGaps() {
        List<Step> steps = new ArrayList<>();
        shown.forEach((position, step) -> {
            steps.add(step);
            int next = Objects.requireNonNullElse(shown.higherKey(position), messages.size());
            List<Delivery> gap = messages.subList(position + 1, next);
            if (gap.size() == 1) {
                steps.add(Steps.of(gap.get(0)));
            } else if (!gap.isEmpty()) {
                steps.add(Steps.event(gap.get(0).time(), "", Text.count(gap.size(), "more message")));
            }
        });
        return steps;
    }
}
