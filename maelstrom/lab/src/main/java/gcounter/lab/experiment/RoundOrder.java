package gcounter.lab.experiment;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The order in which variants run within each round. Every second round runs the one before it backwards, so that a
 * machine which becomes steadily slower or faster favours nobody. Immutable.
 *
 * @param seed the same seed gives the same orders
 */
public record RoundOrder(long seed) {
    /**
     * The variants in the order of a round.
     *
     * @param round from 0 on
     */
    public <T> List<T> of(List<T> variants, int round) {
        List<T> order = new ArrayList<>(variants);
        Collections.shuffle(order, new Random(31 * seed + round / 2));
        if (round % 2 == 1) {
            Collections.reverse(order);
        }
        return order;
    }
}
