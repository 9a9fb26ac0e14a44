package gcounter.maelstrom.cause;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.io.ByteSource;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.report.lamport.MessageLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What a test recorded about its {@link Symptom}. The facts assume nothing about the program, and blame nothing. */
final class Facts {
    private static final int SILENT_NODES = 3;
    private static final int LOST_TYPES = 4;
    private static final int LINES_OF_CRASH = 20;
    private static final int LINES_OF_SILENCE = 6;

    private final Trace trace;
    private final Symptom symptom;
    private final Cause timeline;
    private final List<String> lines = new ArrayList<>();

    /** @param stderr the log of each node */
    Facts(Trace trace, Symptom symptom, Map<String, ByteSource> stderr) {
        this.trace = trace;
        this.symptom = symptom;
        CauseKind kind = followsFault() ? CauseKind.AFTER_FAULT : CauseKind.UNKNOWN;
        Integer operation = symptom.call() == null ? null : symptom.call().row();
        timeline = new Cause(kind, symptom.sentence(), NodeTimeline.of(trace, symptom), "", operation);
        lines.addAll(timeline.lines());
        countLosses();

        List<Silence> silences = Silence.of(trace);
        silences.stream().limit(SILENT_NODES).map(Silence::sentence)
                .forEach(sentence -> lines.addAll(Text.wrap(sentence, Cause.WIDTH)));
        if (silences.size() > SILENT_NODES) {
            lines.add(Text.count(silences.size() - SILENT_NODES, "more node") + " fell silent too.");
        }
        List<String> silent = Lists.transform(silences, Silence::node);
        boolean isCrash = symptom.kind() == Symptom.Kind.CRASH;
        String stopped = isCrash || silent.contains(symptom.node()) ? symptom.node() : Iterables.getFirst(silent, null);
        lines.addAll(new NodeLogs(stderr, stopped, isCrash ? LINES_OF_CRASH : LINES_OF_SILENCE).lines());
    }

    /** Whether the node failed after a kill, a pause or a lost request, and served no new operation in between. */
    private boolean followsFault() {
        String node = symptom.node();
        long end = symptom.end().time();
        long served = symptom.lastServed(trace);
        boolean wasDown = trace.downtimes(node, end).stream().anyMatch(downtime -> downtime.end() >= served);
        boolean lostRequest = trace.firstLostRequest(node, served, end).isPresent();
        return symptom.kind() != Symptom.Kind.REJECTED_REPLY && (wasDown || lostRequest);
    }

    private void countLosses() {
        List<Packet> lost = trace.packets().stream()
                .filter(packet -> packet.isLost() && packet.sent() <= symptom.end().time()).toList();
        if (lost.isEmpty()) {
            return;
        }
        String faults = lost.stream().map(packet -> packet.lostBy().toString()).distinct().collect(joining(","));
        Multiset<String> types = lost.stream().map(packet -> MessageLabels.value(packet.field("type")))
                .collect(ImmutableMultiset.toImmutableMultiset());
        String frequent = Multisets.copyHighestCountFirst(types).entrySet().stream().limit(LOST_TYPES)
                .map(type -> type.getCount() + " " + type.getElement()).collect(joining(", "));
        String others = types.elementSet().size() > LOST_TYPES ? ", and others" : "";
        lines.addAll(Text.wrap("By then the journal has " + Text.count(lost.size(), "message") + " lost by --nemesis "
                + faults + ": " + frequent + others + ".", Cause.WIDTH));
    }

    /** Takes the place of the cause in the results if the messages prove none. */
    Cause timeline() {
        return timeline;
    }

    List<String> lines() {
        return lines;
    }
}
