package gcounter.bench.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.check.Validity;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DifferenceTest {
    private static final List<Setup> SETUPS = Stream.of("before", "now").map(name -> new Setup(Path.of("/bin/node"),
            "node", List.of(), "", 1, 0, "4n", new Variant(name, name, "", ""))).toList();

    private final Map<Point, Outcome> outcomes = new LinkedHashMap<>();

    /** A round in which the machine takes so many times as long as in a quiet one. */
    private void round(double slower, double missing) {
        int round = outcomes.size() / 2 + 1;
        List<Point> points = grid().round(round);
        outcomes.put(points.get(0), outcome(slower, 100, 0));
        outcomes.put(points.get(1), outcome(slower, 120, missing));
    }

    private static Outcome outcome(double slower, double cpu, double missing) {
        return new Outcome(1000 * (1 - missing), missing, "", slower, slower, 2 * slower, 2 * slower, 3 * slower, 9, 0,
                0, 0.5, cpu * slower, Validity.VALID, 0);
    }

    private static Grid grid() {
        return new Grid(SETUPS, List.of(1000.0), 1, Double.NaN, List.of());
    }

    private List<String> answer() {
        return new SweepReport(grid(), outcomes, null).answer().replaceAll(" {2,}", " | ").strip().lines().toList();
    }

    @Test
    void comparesWithinEachRoundHoweverTheSpeedOfTheMachineChanges() {
        round(1, 0);
        round(3, 0);
        round(2, 0);
        assertThat(answer()).containsExactly(
                "times before | at /s | rounds | throughput | p50 | p99 | node CPU/op | messages/op",
                "now | 1,000 | 3 | 1.00 (1.00 – 1.00) | 1.00 (1.00 – 1.00) | 1.00 (1.00 – 1.00) | 1.20 (1.20 – 1.20) | "
                        + "1.00 (1.00 – 1.00)",
                "", "now takes 20 % more CPU per operation than before (20 to 20 %).");
    }

    @Test
    void comparesTheThroughputWhereOneFallsShort() {
        round(1, 0.3);
        round(1, 0.3);
        assertThat(answer()).last().asString().startsWith("now has 30 % less throughput than before");
    }

    @Test
    void oneRoundHasNoInterval() {
        round(1, 0);
        assertThat(answer()).element(1).asString().contains("1.20 (?)");
        assertThat(answer()).last().asString().startsWith("Can't tell: the CPU per operation of now was measured in 1 "
                + "round.");
    }
}
