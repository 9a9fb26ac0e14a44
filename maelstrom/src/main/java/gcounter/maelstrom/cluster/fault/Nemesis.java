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
    private final List<Rhythm> rhythms = new ArrayList<>();
    private final Faults faults;
    private final double interval;

    /**
     * @param interval the mean duration of a fault, and of the gap until the next, in nanoseconds
     * @param random   a generator for each kind of fault
     */
    public Nemesis(Set<FaultKind> kinds, Faults faults, double interval, Map<FaultKind, Random> random) {
        this.faults = faults;
        this.interval = interval;
        for (FaultKind kind : FaultKind.values()) {
            if (kinds.contains(kind)) {
                rhythms.add(new Rhythm(kind, random.get(kind)));
            }
        }
    }

    /** Schedules the first faults: a partition at once, as in Maelstrom, and the others spread over one interval. */
    public void begin(long now) {
        for (Rhythm rhythm : rhythms) {
            boolean atOnce = rhythm.kind == FaultKind.PARTITION;
            rhythm.next = now + (atOnce ? 0 : (long) (rhythm.random.nextDouble() * interval));
        }
    }

    /** Starts or heals the faults that are due, and returns their number. */
    public int doWork(long now) {
        int moves = 0;
        for (Rhythm rhythm : rhythms) {
            if (now >= rhythm.next) {
                rhythm.move(now);
                rhythm.next += (long) (rhythm.random.nextDouble() * 2 * interval);
                moves++;
            }
        }
        return moves;
    }

    /** Heals all faults, and starts no more. */
    public void end(long now) {
        for (Rhythm rhythm : rhythms) {
            rhythm.next = Long.MAX_VALUE;
            if (rhythm.damage != null) {
                rhythm.move(now);
            }
        }
    }

    /** When the next fault starts or heals, or {@code Long.MAX_VALUE}. */
    public long nextDue() {
        return rhythms.stream().mapToLong(rhythm -> rhythm.next).min().orElse(Long.MAX_VALUE);
    }

    /** The active faults in a few words; empty if there are none. */
    public String now() {
        return rhythms.stream().filter(rhythm -> rhythm.damage != null).map(rhythm -> rhythm.damage.summary())
                .collect(Collectors.joining(", "));
    }

    /** All faults so far, in the order of their start. */
    public List<Episode> episodes() {
        return rhythms.stream().flatMap(rhythm -> rhythm.episodes.stream())
                .sorted(Comparator.comparingLong(Episode::begin)).toList();
    }

    /**
     * Starts and heals one kind of fault in turn. Each delay is uniform between zero and twice the interval, like
     * Jepsen's stagger. It counts from the previous due time, so the schedule depends only on the seed.
     */
    private final class Rhythm {
        private final FaultKind kind;
        private final Random random;
        private final List<Episode> episodes = new ArrayList<>();
        private long next = Long.MAX_VALUE;
        /** Null between faults. */
        private Faults.Damage damage;

        Rhythm(FaultKind kind, Random random) {
            this.kind = kind;
            this.random = random;
        }

        void move(long now) {
            if (damage == null) {
                damage = faults.strike(kind, random);
                episodes.add(new Episode(kind, damage.summary(), damage.details(), now, Episode.NOT_YET));
            } else {
                damage.mend().run();
                damage = null;
                episodes.add(episodes.remove(episodes.size() - 1).endedAt(now));
            }
        }
    }
}
