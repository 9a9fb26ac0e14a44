package gcounter.maelstrom.cause;

import com.google.common.collect.Lists;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.workload.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a test recorded about its {@link Symptom}. The facts assume nothing about the program, and blame nothing. */
final class Facts {
    private static final int SILENT_NODES = 3;
    private static final int STDERR_LINES = 6;
    private static final int STDERR_WIDTH = 160;
    /** The head of an error, which its stack trace or other threads may have pushed out of the last lines. */
    private static final Pattern ERROR = Pattern.compile("(?!\\s).*(Error|ERROR|error:|Exception|panic|(?i:fatal)).*");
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
        List<String> all = stderr.getOrDefault(node, List.of()).stream().filter(line -> !line.isBlank())
                .map(line -> COLOUR.matcher(line).replaceAll("").replaceAll("\\p{Cc}", " ")).toList();
        if (all.stream().allMatch(line -> line.startsWith(Cluster.RESTART_MARK))) {
            return;
        }
        lines.add("The last lines of node-logs/" + node + ".log when the test ended:");
        int tail = Math.max(0, all.size() - STDERR_LINES);
        int error = Lists.transform(all, line -> ERROR.matcher(line).matches()).lastIndexOf(true);
        Stream<String> earlier = error >= 0 && error < tail ? Stream.of(all.get(error), "…") : Stream.empty();
        Stream.concat(earlier, all.stream().skip(tail))
                .forEach(line -> lines.add("  " + Text.shorten(line, STDERR_WIDTH)));
    }

    /** Takes the place of the cause in the results if the messages prove none. */
    Cause timeline() {
        return timeline;
    }

    List<String> lines() {
        return lines;
    }
}
