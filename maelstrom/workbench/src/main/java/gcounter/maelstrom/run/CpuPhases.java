package gcounter.maelstrom.run;

import gcounter.lab.measurement.Phase;
import gcounter.lab.program.CpuClock;
import java.util.function.Consumer;

/**
 * Measures the nodes' CPU time per operation while they are cold, and again once they are warm. A JVM option that helps
 * in one phase can double the cost in the other. Conductor's thread; the readings arrive on the CPU meter's thread.
 */
public final class CpuPhases {
    private static final double NANOS_PER_MICRO = 1000;

    private record Mark(long operations, CpuClock.Reading cpu) {
    }

    private final long nodes;
    private final Consumer<Consumer<CpuClock.Reading>> clock;
    private long served;
    private volatile Mark coldEnd;
    private volatile Mark warmStart;
    private volatile Mark warmEnd;

    /** @param clock reads the CPU time of all nodes, and passes it to its argument */
    CpuPhases(int nodes, Consumer<Consumer<CpuClock.Reading>> clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    /** Takes the number of operations that all nodes together have served so far. */
    void update(long operations) {
        if (crosses(Phase.COLD_OPERATIONS, operations)) {
            clock.accept(cpu -> coldEnd = new Mark(operations, cpu));
        }
        if (crosses(Phase.WARM_OPERATIONS, operations)) {
            clock.accept(cpu -> warmStart = new Mark(operations, cpu));
        }
        served = operations;
    }

    private boolean crosses(int perNode, long operations) {
        return served < perNode * nodes && operations >= perNode * nodes;
    }

    /** Ends the warm phase. One that is shorter than the cold phase is too short to measure. */
    void stop() {
        long operations = served;
        if (operations >= (Phase.WARM_OPERATIONS + Phase.COLD_OPERATIONS) * nodes) {
            clock.accept(cpu -> warmEnd = new Mark(operations, cpu));
        }
    }

    /** Microseconds per cold operation, once the nodes are stopped. Null if the test did not complete that phase. */
    Double coldMicros() {
        return coldEnd == null ? null : micros(coldEnd.cpu.total(), coldEnd.operations);
    }

    /** The same for a warm operation. */
    Double warmMicros() {
        if (warmStart == null || warmEnd == null) {
            return null;
        }
        return micros(warmEnd.cpu.withoutCompiling() - warmStart.cpu.withoutCompiling(),
                warmEnd.operations - warmStart.operations);
    }

    private static double micros(double nanos, long operations) {
        return Math.round(nanos / operations) / NANOS_PER_MICRO;
    }
}
