package gcounter.maelstrom.run;

import gcounter.maelstrom.cluster.fault.Fault;
import gcounter.maelstrom.cluster.net.MessageCounts;
import gcounter.maelstrom.cluster.net.MessageLog;
import gcounter.maelstrom.cluster.process.CpuUse;
import gcounter.maelstrom.results.ErrorCount;
import gcounter.maelstrom.results.NodesResult;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.OwnDelays;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The raw data of a finished test, before the checks. */
record TestRecord(Timing timing, Workload workload, Nodes nodes, Network network, Resources resources) {

    /**
     * When the test ran.
     *
     * @param start       when the test began, on the clock of messages and faults
     * @param began       the same as wall-clock time, or null if the test never began
     * @param asked       how long clients sent operations, in seconds
     * @param behind      how far operations were behind their schedule at the time limit, in seconds
     * @param interrupted whether a signal ended the test early
     */
    record Timing(long start, Instant began, double asked, double behind, boolean interrupted) {
        private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

        /** A time as seconds since the test began. */
        double seconds(long time) {
            return (time - start) / NANOS;
        }
    }

    /**
     * What the clients saw.
     *
     * @param unsolicited the replies that matched no pending request
     * @param errors      the errors that they received, the most frequent first
     * @param ownDelays   how much of their latencies was the workbench's
     */
    record Workload(History history, UnsolicitedReplies unsolicited, List<ErrorCount> errors, OwnDelays ownDelays) {
    }

    /**
     * How the nodes behaved.
     *
     * @param crash the failure that ended the test, or null
     */
    record Nodes(NodesResult.Crash crash, NodesResult.ProtocolErrors protocolErrors, NodeActivity output) {
    }

    /** The messages and the faults. */
    record Network(MessageCounts counts, MessageLog messages, List<Fault> faults) {
    }

    /**
     * What the test used.
     *
     * @param saturation  how long operations waited for clients and nodes
     * @param cpu         the CPU use while clients sent operations
     * @param nodeSeconds the processor time that each node has had from its start on, in seconds; NaN where unknown
     */
    record Resources(Saturation saturation, CpuUse cpu, List<Double> nodeSeconds, CpuPhases cpuPhases,
                     SteadyState steadyState) {
    }

    History history() {
        return workload.history();
    }

    /** The messages that the journal kept, with times since the test began. */
    List<TimedMessage> timedMessages() {
        return TimedMessage.of(network.messages(), timing.start());
    }
}
