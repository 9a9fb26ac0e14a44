package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.workload.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** What a test recorded about its {@link Symptom}. The facts assume nothing about the program, and blame nothing. */
final class Facts {
    private static final int SILENT_NODES = 3;
    private static final int STDERR_LINES = 6;
    private static final int STDERR_WIDTH = 160;
    /** A stack trace of Java or JavaScript would push its own message out of the last lines. */
    private static final Pattern STACK_FRAMES = Pattern.compile("(\\n\\h+at .*)(?:\\n\\h+at .*){2,}");
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");

    private final Trace trace;
    private final Symptom symptom;
    private final Cause timeline;
    private final List<String> lines = new ArrayList<>();

    /** @param stderr the last lines of each node */
    Facts(Trace trace, Symptom symptom, Map<String, List<String>> stderr) {
        this.trace = trace;
        this.symptom = symptom;
        CauseKind kind = followsFault() ? CauseKind.AFTER_FAULT : CauseKind.UNKNOWN;
        Integer operation = symptom.call() == null ? null : symptom.call().row();
        timeline = new Cause(kind, symptom.sentence(), NodeTimeline.of(trace, symptom), "", operation);
        lines.addAll(timeline.lines());

        List<Silence> silences = Silence.of(trace);
        silences.stream().limit(SILENT_NODES).map(Silence::sentence)
                .forEach(sentence -> lines.addAll(Text.wrap(sentence, Cause.WIDTH)));
        if (silences.size() > SILENT_NODES) {
            lines.add(Text.count(silences.size() - SILENT_NODES, "more node") + " fell silent too.");
        }
        addStderr(symptom.node(), stderr);
        if (!silences.isEmpty() && silences.stream().noneMatch(silence -> silence.node().equals(symptom.node()))) {
            addStderr(silences.get(0).node(), stderr);
        }
    }

    /** Whether the node failed after a kill, a pause or a lost request, and served no new operation in between. */
    private boolean followsFault() {
        String node = symptom.node();
        long end = symptom.end().time();
        long begin = symptom.call() == null ? end : symptom.call().begin();
        long served = trace.allCalls().takeWhile(call -> call.begin() <= begin)
                .filter(call -> call.node().equals(node) && call.outcome() == Outcome.OK)
                .mapToLong(ClientCall::begin).max().orElse(0);
        boolean wasDown = trace.downtimes(node, end).stream().anyMatch(downtime -> downtime.end() >= served);
        boolean lostRequest = trace.firstLostRequest(node, served, end).isPresent();
        return symptom.kind() != Symptom.Kind.REJECTED_REPLY && (wasDown || lostRequest);
    }

    private void addStderr(String node, Map<String, List<String>> stderr) {
        String text = COLOUR.matcher(String.join("\n", stderr.getOrDefault(node, List.of()))).replaceAll("");
        List<String> all = STACK_FRAMES.matcher(text).replaceAll("$1 …").lines().filter(line -> !line.isBlank())
                .toList();
        if (all.stream().allMatch(line -> line.startsWith(Cluster.RESTART_MARK))) {
            return;
        }
        lines.add("The last lines of node-logs/" + node + ".log when the test ended:");
        for (String line : all.subList(Math.max(0, all.size() - STDERR_LINES), all.size())) {
            lines.add("  " + Text.shorten(line.replaceAll("\\p{Cc}", " "), STDERR_WIDTH));
        }
    }

    /** Takes the place of the cause in the results if the messages prove none. */
    Cause timeline() {
        return timeline;
    }

    List<String> lines() {
        return lines;
    }
}
