package gcounter.daemon.store;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Mutant;
import gcounter.testkit.TestSize;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code -Detcd.schedules} schedules of {@link RestoreSimulation}, from {@code -Detcd.seed} on. */
@Timeout(value = 1, unit = TimeUnit.HOURS) // for long searches; on a fake clock, nothing waits
class RestoreSimulationTest {
    private static final long FIRST_SEED = Long.getLong("etcd.seed", 1);
    /** The search without a safeguard ends at the first violation. */
    private static final int MOST_SCHEDULES = 2_000;

    @Test
    void neitherLosesNorDoublesNorHidesAnAdd() throws IOException {
        int schedules = Integer.getInteger("etcd.schedules", TestSize.of(5, 100));

        assertThat(RestoreSimulation.firstViolation(FIRST_SEED, schedules)).isNull();
    }

    @Thorough
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a node starts on the store of the majority | serving.stream().findFirst()
            a node leaves its store only for a later generation | return !id.isEmpty() && !equals(other);
            a store that went back is not used | return false;
            a generation starts the replica anew | false
            a claim keeps the larger of the stored and the remembered total | return Math.max(inherited, 0);
            gossip of another generation is dropped | return false;
            listings wait for the other nodes | return true;
            a restored store stays closed for the life of a key | true
            no keys go to a restored store unnoticed | return;
            a failed renewal goes to another member | return;
            a pause between two terms starts the quarantine again | return;
            a total that is only claimed is kept too | 0
            a member with two names dissents once | dissenters.size()
            """)
    void failsWithout(String safeguard, String code, @TempDir Path directory) throws Exception {
        try (URLClassLoader mutant = new Mutant(directory).replace(safeguard, code).load()) {
            Method search = mutant.loadClass(RestoreSimulation.class.getName())
                    .getDeclaredMethod("firstViolation", long.class, int.class);
            search.setAccessible(true);

            String violation = (String) search.invoke(null, 1L, MOST_SCHEDULES);

            System.out.println("Without \"" + safeguard + "\": " + violation);
            assertThat(violation).containsPattern("(doubled|lost|hidden|fenced|stuck): ");
        }
    }
}
