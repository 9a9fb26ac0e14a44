package gcounter.lab.experiment;

import gcounter.lab.stats.StoppingRule;
import java.io.IOException;
import java.util.List;

/**
 * Variants that run in the same rounds and are compared with each other: the series of a sweep at one rate, or the
 * variants of one benchmark. A group stores each round at once, so an interrupted experiment can go on. Main thread.
 *
 * @param <V> a variant
 */
public interface Group<V> {
    List<V> variants();

    /** Returns the variant that this one is compared with, or this one itself if it has no reference. */
    V reference(V variant);

    /** Returns the number of stored rounds, including those from before an interruption. */
    int rounds(V variant);

    /** Measures variants once, in this order, and stores their figures. Rounds count from 0. */
    void measure(List<V> variants, int round) throws IOException, InterruptedException;

    /** Returns whether the comparison of a variant with its reference needs no more rounds. */
    boolean isDecided(V variant, StoppingRule rule);

    /** Returns the number of rounds that a variant gets early on, even if it is decided sooner. */
    default int reservedRounds(V variant, StoppingRule rule) {
        return 0;
    }

    /** Returns whether the report begins with this group, which then gets further rounds before others. */
    default boolean isHeadline() {
        return true;
    }

    /** Returns the variants that have an answer. */
    default List<V> compared() {
        return variants().stream().filter(each -> !reference(each).equals(each))
                .filter(each -> rounds(each) > 0 && rounds(reference(each)) > 0).toList();
    }
}
