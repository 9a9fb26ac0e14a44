package gcounter.maelstrom.cluster.fault;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides when faults start and heal. Each kind has its own schedule and random generator, so adding a kind to a test
 * does not change the others. Conductor's thread only.
 */
public final class Nemesis {
    private final List<Cycle> cycles = new ArrayList<>();
    private final FaultInjector injector;
    private final double interval;

    /**
     * @param interval the mean duration of a fault, and of the gap until the next, in nanoseconds
     * @param random   a generator for each kind of fault
     */
    public Nemesis(Set<FaultKind> kinds, FaultInjector injector, double interval, Map<FaultKind, Random> random) {
        this.injector = injector;
        this.interval = interval;
        for (FaultKind kind : FaultKind.values()) {
            if (kinds.contains(kind)) {
                cycles.add(new Cycle(kind, random.get(kind)));
            }
        }
    }

    /** Schedules the first faults: a partition at once, as in Maelstrom, and the others spread over one interval. */
    public void begin(long now) {
        for (Cycle cycle : cycles) {
            boolean atOnce = cycle.kind == FaultKind.PARTITION;
            cycle.next = now + (atOnce ? 0 : (long) (cycle.random.nextDouble() * interval));
        }
    }

    /** Starts or heals the faults that are due, and returns their number. */
    public int doWork(long now) {
        int toggled = 0;
        for (Cycle cycle : cycles) {
            if (now >= cycle.next) {
                cycle.toggle(now);
                cycle.next += (long) (cycle.random.nextDouble() * 2 * interval);
                toggled++;
            }
        }
        return toggled;
    }

    /** Heals all faults, and starts no more. */
    public void end(long now) {
        for (Cycle cycle : cycles) {
            cycle.next = Long.MAX_VALUE;
            if (cycle.active != null) {
                cycle.toggle(now);
            }
        }
    }

    /** When the next fault starts or heals, or {@code Long.MAX_VALUE}. */
    public long nextDue() {
        long due = Long.MAX_VALUE;
        for (int i = 0; i < cycles.size(); i++) { // no stream, because every duty cycle would allocate one
            due = Math.min(due, cycles.get(i).next);
        }
        return due;
    }

    /** The active faults in a few words; empty if there are none. */
    public String now() {
        return cycles.stream().filter(cycle -> cycle.active != null).map(cycle -> cycle.active.summary())
                .collect(Collectors.joining(", "));
    }

    /** All faults so far, in the order of their start. */
    public List<Fault> faults() {
        return cycles.stream().flatMap(cycle -> cycle.faults.stream())
                .sorted(Comparator.comparingLong(Fault::begin)).toList();
    }

    /**
     * Starts and heals one kind of fault in turn. Each delay is uniform between zero and twice the interval, like
     * Jepsen's stagger. It counts from the previous due time, so the schedule depends only on the seed.
     */
    private final class Cycle {
        private final FaultKind kind;
        private final Random random;
        private final List<Fault> faults = new ArrayList<>();
        private long next = Long.MAX_VALUE;
        /** Null between faults. */
        private FaultInjector.Active active;

        Cycle(FaultKind kind, Random random) {
            this.kind = kind;
            this.random = random;
        }

        void toggle(long now) {
            if (active == null) {
                active = injector.start(kind, random);
                faults.add(new Fault(kind, active.summary(), active.target(), now, Fault.NOT_YET));
            } else {
                active.heal().run();
                active = null;
                faults.add(faults.removeLast().healedAt(now));
            }
        }
    }
}
