package gcounter.node.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.Mutation;
import gcounter.testkit.Mutant;
import gcounter.testkit.TestSize;
import gcounter.testkit.Thorough;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Visits all states that two nodes can reach within the bounds, and checks the promises in each. It prints how many
 * there were. A thorough build has the ordinary bounds, and a quick one smaller ones. The large ones take some
 * minutes:
 *
 * <pre>mvn -pl counter-node test -Dtest=ExplorationTest -Dexploration=large -DargLine=-Xmx4g</pre>
 */
@Order(1)
@Timeout(value = 1, unit = TimeUnit.HOURS) // the large bounds take long on a busy machine
class ExplorationTest {
    private static final boolean LARGE = System.getProperty("exploration", "").equals("large");
    private static final long MOST_STATES = 40_000_000;

    private static final List<Bounds> SMALL = List.of(
            Bounds.view().adds(1).reads(1).lives(2).calls(4).repeats(1).oneSlot(),
            Bounds.fresh().adds(1).reads(1).calls(6).repeats(1).oneSlot(),
            Bounds.view().adds(1).lives(2).zombies().calls(4).oneSlot(),
            Bounds.view().adds(1).calls(3).waits(1).pauseMillis(4000).races(1).oneSlot());

    private static final List<Bounds> ORDINARY = List.of(
            // A kill at any moment, and adds to either process.
            Bounds.view().adds(2).reads(1).lives(2).calls(6).repeats(1).oneSlot(),
            Bounds.fresh().adds(1).reads(1).lives(2).calls(6).repeats(1).oneSlot(),
            Bounds.view().adds(1).lives(3).calls(5).repeats(1).oneSlot(),
            // The process before goes on.
            Bounds.view().adds(1).lives(2).zombies().calls(5).repeats(1).oneSlot(),
            Bounds.view().adds(2).lives(2).zombies().calls(5).oneSlot(),
            // Timers, and a pause after which all of them are due.
            Bounds.view().adds(1).reads(1).calls(4).waits(1).pauseMillis(4000).oneSlot(),
            // The handler publishes between the start of the flusher's turn and its drain.
            Bounds.view().adds(2).reads(1).calls(4).races(1).oneSlot());

    private static final List<Bounds> MORE = List.of(
            Bounds.view().adds(3).reads(1).lives(2).calls(6).repeats(1).oneSlot(),
            Bounds.view().adds(1).reads(1).lives(2).calls(5).repeats(1).waits(1).oneSlot(),
            Bounds.fresh().adds(1).reads(1).lives(2).zombies().calls(5).repeats(1).oneSlot(),
            Bounds.view().adds(2).reads(1).lives(2).zombies().calls(6).repeats(1).oneSlot());

    /** Node n0 has two slots. Its first process has claimed both, or its main slot alone. */
    private static final List<Bounds> TWO_SLOTS = List.of(
            Bounds.view().adds(3).lives(2).twoSlots(Bounds.CLAIMED),
            Bounds.view().adds(3).waits(1).twoSlots(Bounds.CLAIMED),
            Bounds.fresh().adds(2).reads(1).twoSlots(Bounds.CLAIMED),
            Bounds.view().adds(2).lives(2).zombies().twoSlots(Bounds.MAIN_CLAIMED));

    private static final List<Bounds> SMALL_OF_TWO_SLOTS = List.of(
            Bounds.view().adds(2).lives(2).twoSlots(Bounds.CLAIMED));

    private static final List<Bounds> MORE_OF_TWO_SLOTS = List.of(
            Bounds.view().adds(2).reads(1).lives(2).zombies().twoSlots(Bounds.MAIN_CLAIMED));

    /** The earlier process has made one of the adds. The read shows a restart that overlooks the third slot. */
    static final Bounds THREE_SLOTS = Bounds.view().adds(4).reads(1).lives(2).threeCommitsInFlight();

    @TempDir
    private Path directory;

    @Test
    void keepsItsPromisesUnderEverySchedule() {
        long states = explore(LARGE ? MORE : TestSize.of(SMALL, ORDINARY));
        assertThat(states).as("distinct states").isGreaterThan(LARGE ? 10_000_000 : TestSize.of(40_000, 1_000_000));
    }

    @Test
    void keepsItsPromisesWithTwoSlots() throws Exception {
        assertThat(withTheEagerNode("exploreTwoSlots")).as("distinct states")
                .isGreaterThan(LARGE ? 500_000 : TestSize.of(2_500, 100_000));
    }

    @Test
    @Thorough
    void keepsItsPromisesWithThreeSlots() throws Exception {
        assertThat(withTheEagerNode("exploreThreeSlots")).as("distinct states").isGreaterThan(500_000);
    }

    private long withTheEagerNode(String method) throws Exception {
        try (URLClassLoader loader = Mutation.eager(new Mutant(directory)).load()) {
            Method explore = loader.loadClass(ExplorationTest.class.getName()).getDeclaredMethod(method);
            explore.setAccessible(true);
            return (long) explore.invoke(null);
        }
    }

    /** Run with the classes of the eager node. */
    static long exploreTwoSlots() {
        return explore(LARGE ? MORE_OF_TWO_SLOTS : TestSize.of(SMALL_OF_TWO_SLOTS, TWO_SLOTS));
    }

    /** Run with the classes of the eager node. */
    static long exploreThreeSlots() {
        return explore(List.of(THREE_SLOTS));
    }

    private static long explore(List<Bounds> all) {
        long states = 0;
        long schedules = 0;
        int depth = 0;
        for (Bounds bounds : all) {
            long start = System.nanoTime();
            Model model = new Model(bounds);
            Search search = new Search(model, true);
            try {
                search.run(MOST_STATES);
            } catch (Violation e) {
                throw new AssertionError(bounds + ": " + Counterexample.find(bounds, MOST_STATES), e);
            }
            System.out.printf("%s%n  states=%s schedules=%s depth=%s steps=%s futures=%s %s, %s ms%n", bounds,
                    search.states(), search.schedules(), search.depth(), search.moves(), search.futures(),
                    model.localSteps().effort(), (System.nanoTime() - start) / 1_000_000);
            states += search.states();
            schedules += search.schedules();
            depth = Math.max(depth, search.depth());
        }
        System.out.printf("states=%s schedules=%s depth=%s%n", states, schedules, depth);
        return states;
    }
}
