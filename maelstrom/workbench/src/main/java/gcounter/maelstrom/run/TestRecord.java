package gcounter.maelstrom.run;

import gcounter.maelstrom.cluster.fault.Fault;
import gcounter.maelstrom.cluster.net.Journal;
import gcounter.maelstrom.cluster.net.MessageLog;
import gcounter.maelstrom.cluster.process.CpuUse;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The raw data of a finished test, before the checks.
 *
 * @param start          when the test began, on the clock of messages and faults
 * @param began          the same as wall-clock time, or null if the test never began
 * @param asked          how long clients sent operations, in seconds
 * @param behind         how far operations were behind their schedule at the time limit, in seconds
 * @param interrupted    whether a signal ended the test early
 * @param crash          the node failure that ended the test, or null
 * @param unsolicited    the replies that matched no pending request
 * @param protocolErrors the number of protocol errors, by kind
 * @param errors         the most frequent errors that clients received
 * @param saturation     how long operations waited for clients and nodes
 * @param cpu            the CPU use while clients sent operations
 * @param nodeSeconds    the processor time that each node has had from its start on, in seconds; NaN where unknown
 */
record TestRecord(long start, Instant began, double asked, double behind, boolean interrupted, NodeCrash crash,
                   History history,
                   UnsolicitedReplies unsolicited, Map<String, Long> protocolErrors, List<FrequentError> errors,
                   Journal journal,
                   MessageLog messages, NodeOutput output, List<Fault> faults, Saturation saturation, CpuUse cpu,
                   List<Double> nodeSeconds, CpuPhases cpuPhases) {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A time as seconds since the test began. */
    double seconds(long time) {
        return (time - start) / NANOS;
    }
}
