package gcounter.maelstrom.cause;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.results.TestResults;
import gcounter.testkit.TestSize;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No correct node is blamed, whatever its design, under the faults that the design tolerates. */
@Execution(ExecutionMode.CONCURRENT)
class CorrectNodesTest {
    /** Each fault by itself, and then all together. */
    static Stream<Arguments> toleratedFaults() {
        return Stream.of(Design.values()).flatMap(design -> {
            Stream<Set<FaultKind>> single = design.tolerated.stream().map(Set::of);
            return Stream.concat(single, Stream.of(design.tolerated)).distinct()
                    .map(faults -> Arguments.of(design, faults));
        });
    }

    @ParameterizedTest
    @MethodSource("toleratedFaults")
    void isValid(Design design, Set<FaultKind> faults) throws IOException {
        for (int seed = 0; seed < Seeds.times(TestSize.of(1, 4)); seed++) {
            Setup setup = new Setup(design, Set.of(), faults, seed);
            TestResults results = new Simulation(setup).run();
            assertThat(results.valid()).as("%s: %s", setup, results.workload().reason()).isEqualTo(Verdict.VALID);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN_READS", "POLLED_KEYS"})
    @Thorough
    void aNodeThatFallsOutOfTheRingIsExcused(Design design) throws IOException {
        long excused = 0;
        for (int seed = 0; excused == 0 && seed < 300; seed++) {
            Setup setup = new Setup(design, Set.of(), Set.of(FaultKind.PAUSE), seed);
            TestResults results = new Simulation(setup).run();
            assertThat(results.valid()).as("%s: %s", setup, results.workload().reason()).isEqualTo(Verdict.VALID);
            excused += results.workload().excusedReads();
        }
        assertThat(excused).isPositive();
    }
}
