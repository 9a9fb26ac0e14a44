package gcounter.lab.experiment;

import java.util.ArrayList;
import java.util.List;

/**
 * The order in which variants run within each round. Every second round runs the one before it backwards, so that a
 * machine which becomes steadily slower or faster favours nobody. The others are the rows of a balanced Latin square
 * (Williams, 1949). So in 2n rounds, each of n variants has each place twice, and follows each other variant twice.
 * Four variants run as {@code abdc, cdba, bcad, dacb} and so on. Immutable.
 *
 * @param seed selects the first row
 */
public record RoundOrder(long seed) {
    /**
     * The variants in the order of a round.
     *
     * @param round from 0 on
     */
    public <T> List<T> of(List<T> variants, int round) {
        long row = seed + round / 2;
        List<T> order = new ArrayList<>();
        for (int place = 0; place < variants.size(); place++) {
            int offset = place % 2 == 1 ? (place + 1) / 2 : -place / 2; // 0, 1, -1, 2, -2 and so on
            order.add(variants.get(Math.floorMod(row + offset, variants.size())));
        }
        return round % 2 == 1 ? order.reversed() : order;
    }
}
