package gcounter.node.exploration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.testkit.TestSize;
import java.util.List;
import org.junit.jupiter.api.Test;

class SearchTest {
    private static final List<Bounds> TINY = List.of(
            Bounds.view().adds(1).reads(1).lives(2).calls(3).repeats(1).oneSlot());
    private static final List<Bounds> SMALL = List.of(
            Bounds.view().adds(1).reads(1).lives(2).calls(5).repeats(1).oneSlot(),
            Bounds.view().adds(1).reads(1).lives(2).zombies().calls(3).repeats(1).oneSlot(),
            Bounds.view().adds(1).reads(1).calls(3).repeats(1).waits(1).pauseMillis(4000).races(1).oneSlot(),
            Bounds.fresh().adds(1).reads(1).calls(6).repeats(1).oneSlot());

    @Test
    void visitsEveryStateWithFewerSteps() {
        for (Bounds bounds : TestSize.of(TINY, SMALL)) {
            Search reduced = search(bounds, true);
            Search whole = search(bounds, false);
            assertThat(reduced.states()).as("states within %s", bounds).isEqualTo(whole.states())
                    .isEqualTo(breadthFirst(bounds));
            assertThat(reduced.futures()).as("futures within %s", bounds).isEqualTo(whole.futures());
            assertThat(reduced.depth()).as("depth within %s", bounds).isEqualTo(whole.depth());
            assertThat(reduced.moves()).as("steps within %s", bounds).isLessThan(whole.moves());
        }
    }

    @Test
    void failsAboveItsBoundOfStates() {
        Search search = new Search(new Model(SMALL.get(0)), true);
        assertThatThrownBy(() -> search.run(1000)).isInstanceOf(AssertionError.class).hasMessageContaining("1000");
    }

    @Test
    void digestsDifferForDifferentStates() {
        DigestSet set = new DigestSet();
        Digest digest = new Digest();
        for (int i = 0; i < 100_000; i++) {
            digest.start();
            digest.add(i);
            digest.finish();
            assertThat(set.put(digest, i)).isEqualTo(DigestSet.ABSENT);
            assertThat(set.put(digest, 0)).isEqualTo(i);
        }
        assertThat(set.size()).isEqualTo(100_000);
    }

    private static Search search(Bounds bounds, boolean reduced) {
        Search search = new Search(new Model(bounds), reduced);
        search.run(Long.MAX_VALUE);
        return search;
    }

    private static long breadthFirst(Bounds bounds) {
        Counterexample search = new Counterexample(new Model(bounds), false);
        assertThat(search.find(Long.MAX_VALUE)).isNull();
        return search.states();
    }
}
