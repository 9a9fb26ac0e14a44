package gcounter.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoundOrderTest {
    private final RoundOrder orders = new RoundOrder(1);

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8})
    void eachVariantHasEachPlaceAndEachPredecessorEquallyOften(int count) {
        List<Integer> variants = IntStream.range(0, count).boxed().toList();
        Multiset<String> places = HashMultiset.create();
        Multiset<List<Integer>> neighbours = HashMultiset.create();
        for (int round = 0; round < 2 * count; round++) {
            List<Integer> order = orders.of(variants, round);
            assertThat(order).containsExactlyInAnyOrderElementsOf(variants);
            IntStream.range(0, count).forEach(place -> places.add(order.get(place) + " at " + place));
            IntStream.range(1, count).forEach(place -> neighbours.add(order.subList(place - 1, place + 1)));
        }

        assertThat(places.entrySet()).extracting(Multiset.Entry::getCount).containsOnly(2);
        assertThat(neighbours.entrySet()).extracting(Multiset.Entry::getCount).containsOnly(2);
    }

    @Test
    void everySecondRoundRunsBackwards() {
        List<String> variants = List.of("a", "b", "c", "d");

        assertThat(orders.of(variants, 3)).isEqualTo(Lists.reverse(orders.of(variants, 2)));
    }
}
