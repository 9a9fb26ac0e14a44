package gcounter.maelstrom.sweep;

import gcounter.lab.measurement.Coordinate;
import gcounter.lab.measurement.Coordinates;
import gcounter.lab.measurement.Figure;
import gcounter.lab.measurement.Measurement;
import gcounter.lab.measurement.Phase;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.stats.ForkValues;
import gcounter.maelstrom.check.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The tests of one series at one rate, as the laboratory compares them. Each test is a round. Immutable.
 *
 * @param label that of the series
 */
record SeriesMeasurement(String label, RateStep step) implements Measurement {
    static final Coordinate SERIES = new Coordinate("series", Coordinate.Kind.NAME);
    static final Coordinate RATE = new Coordinate("rate", Coordinate.Kind.SETTING);

    /** One side may fail at this share of the operations more than the other: about 1 % of the adds, as in a p99. */
    private static final double TOLERATED_FAILURES = 0.003;

    @Override
    public Coordinates coordinates() {
        return Coordinates.NONE.with(SERIES, label).with(RATE, Point.figure(step.rate()));
    }

    @Override
    public Map<String, Figure> figures() {
        Map<String, Figure> figures = new LinkedHashMap<>();
        for (SweepFigure figure : SweepFigure.values()) {
            double[] values = step.tests().stream().mapToDouble(test -> test.ranked(figure)).toArray();
            figures.put(figure.name(), new Figure(figure.figure().unit(), new ForkValues(values)));
        }
        figures.values().removeIf(figure -> !figure.isMeasured());
        return figures;
    }

    /** {@link SeriesComparison} picks the figures of each pair. */
    @Override
    public List<String> counted() {
        return List.of();
    }

    @Override
    public List<String> shown() {
        return List.of();
    }

    /** Returns whether the rate after the warm-up shows how much each of its tests carried. */
    boolean hasWarmRate() {
        return step.tests().stream().allMatch(this::hasWarmRate);
    }

    /** Tests up to 2.0.0 have none. One that is still catching up has the full rate, although it is behind. */
    private boolean hasWarmRate(TestFigures test) {
        double warm = test.get(SweepFigure.WARM_THROUGHPUT);
        boolean hasCrashed = Double.isNaN(test.get(SweepFigure.THROUGHPUT));
        return hasCrashed || (test.keptUp() ? !Double.isNaN(warm) : warm < step.rate());
    }

    /** Returns the figures that can get a verdict. */
    List<String> withVerdict() {
        return figures().keySet().stream().filter(figure -> SweepFigure.valueOf(figure).getsVerdict()).toList();
    }

    @Override
    public Quantity quantity(String figure) {
        return SweepFigure.valueOf(figure).quantity();
    }

    @Override
    public Phase phase(String figure) {
        return switch (SweepFigure.valueOf(figure)) {
            case COLD_CPU -> Phase.COLD;
            case WARM_CPU -> Phase.WARM;
            case CPU -> figure(SweepFigure.COLD_CPU.name()).isMeasured() ? Phase.WHOLE : Phase.UNNAMED;
            default -> Phase.UNNAMED;
        };
    }

    @Override
    public String label(String figure) {
        return SweepFigure.valueOf(figure).figure().heading();
    }

    @Override
    public boolean isValid() {
        return step.valid() != Verdict.INVALID;
    }

    @Override
    public boolean isFlattered(String figure, Measurement other) {
        boolean failsMore = other instanceof SeriesMeasurement series
                && step.unsuccessfulShare() > series.step.unsuccessfulShare() + TOLERATED_FAILURES;
        return failsMore || figure(figure).forks().infiniteForks() > 0;
    }

    /** Returns whether most of its first tests kept up with the rate. */
    boolean keptUp(int rounds) {
        return new RateStep(step.rate(), step.tests().subList(0, rounds)).keptUp();
    }
}
