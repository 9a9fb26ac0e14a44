package gcounter.lab.comparison;

import gcounter.lab.measurement.Coordinate;
import gcounter.lab.measurement.Coordinates;
import gcounter.lab.measurement.Figure;
import gcounter.lab.measurement.Measurement;
import gcounter.lab.measurement.Phase;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.stats.ForkValues;
import java.util.List;
import java.util.Map;

/** Made-up measurements of a variant {@code <b>} and its reference {@code a}, which has 0.5 in each round. */
public final class TwoSides {
    public static final Quantity CPU = Quantity.cost("CPU time");

    private static final Coordinate SIDE = new Coordinate("side", Coordinate.Kind.NAME);

    private TwoSides() {}

    /** Has a decisive figure, and the CPU time of cold nodes. */
    private record Side(String name, Quantity main, Phase mainPhase, ForkValues values, ForkValues cold)
            implements Measurement {
        @Override
        public Coordinates coordinates() {
            return Coordinates.NONE.with(SIDE, name);
        }

        @Override
        public Map<String, Figure> figures() {
            return Map.of("main", new Figure("us", values), "cold", new Figure("us", cold));
        }

        @Override
        public List<String> counted() {
            return List.of("main");
        }

        @Override
        public List<String> shown() {
            return List.of("cold");
        }

        @Override
        public Quantity quantity(String figure) {
            return figure.equals("main") ? main : CPU;
        }

        @Override
        public Phase phase(String figure) {
            return figure.equals("main") ? mainPhase : Phase.COLD;
        }
    }

    /** @param ratios that of the variant to its reference, in each round */
    public static Findings judge(QualityGate gate, Quantity quantity, Phase phase, double... ratios) {
        ForkValues values = new ForkValues(ratios);
        Side variant = new Side("<b>", quantity, phase, values.map(ratio -> ratio / 2), new ForkValues(0.77, 0.77));
        Side reference = new Side("a", quantity, phase, values.map(ratio -> 0.5), new ForkValues(1, 1));
        Axis axis = Axis.along(List.of(SIDE)).comparing(List.of("a", "<b>"), any -> "a");
        return gate.judge(axis.cases(List.of(variant, reference)).get(0).pairs(), coordinates -> "the case");
    }
}
