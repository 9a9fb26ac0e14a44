package gcounter.bench.tool.results;

import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.measurement.Coordinate;
import gcounter.lab.measurement.Coordinates;
import gcounter.lab.measurement.Figure;
import gcounter.lab.measurement.Measurement;
import gcounter.lab.measurement.Phase;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.measurement.Unit;
import gcounter.lab.program.Conditions;
import gcounter.lab.stats.ForkValues;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The result of one benchmark with one set of parameters, reduced to one value for each figure and fork. Immutable.
 *
 * @param figures     by name: JMH's score, percentiles where single operations were sampled, and secondary metrics
 * @param run         the name of its file, if two are compared; otherwise empty
 * @param isWarmingUp whether it still got faster during each fork
 */
public record Score(ResultKey key, Conditions conditions, Map<String, Figure> figures, String run,
        boolean isWarmingUp, int failedForks) implements Measurement {
    /** Bytes that an operation allocates. */
    public static final String ALLOCATION = "gc.alloc.rate.norm";
    /** The names under which JMH repeats percentiles among the secondary figures, such as {@code get:p0.99}. */
    private static final Pattern PERCENTILE = Pattern.compile("(.*\\W)?p\\d+(\\.\\d+)?");

    public Score(ResultKey key, Conditions conditions, Map<String, Figure> figures) {
        this(key, conditions, figures, "", false, 0);
    }

    /**
     * Makes a score from a single measurement that did not come from JMH.
     *
     * @param others further figures, by name
     */
    public static Score single(String benchmark, Map<String, String> params, String unit, double value,
            Map<String, Double> others) {
        Map<String, Figure> figures = new TreeMap<>();
        others.forEach((name, other) -> figures.put(name, new Figure("", new ForkValues(other))));
        figures.put(Description.SCORE, new Figure(unit, new ForkValues(value)));
        return new Score(new ResultKey(benchmark, ResultKey.THROUGHPUT, 1, params), Conditions.NONE, figures);
    }

    /** Returns the score of a benchmark that has yet to run. */
    public static Score unmeasured(ResultKey key) {
        return new Score(key, Conditions.NONE, Map.of());
    }

    /**
     * Appends the forks of a later run with the same key and conditions.
     *
     * @throws IllegalArgumentException if a unit can't be converted
     */
    public Score pooledWith(Score later) {
        Map<String, Figure> pooled = new TreeMap<>(later.figures);
        pooled.putAll(figures);
        pooled.replaceAll((name, first) -> {
            if (later.has(name) && later.figure(name).in(first.unit()).isEmpty()) {
                throw new IllegalArgumentException("is in " + later.figure(name).unit() + ", but an earlier one of "
                        + key + " is in " + first.unit());
            }
            return new Figure(first.unit(), values(name).followedBy(later.valuesIn(name, first.unit())));
        });
        return new Score(key, conditions, pooled, run, isWarmingUp && later.isWarmingUp,
                failedForks + later.failedForks);
    }

    static boolean isPercentile(String figure) {
        return PERCENTILE.matcher(figure).matches();
    }

    Score inRun(String name) {
        return new Score(key, conditions, figures, name, isWarmingUp, failedForks);
    }

    @Override
    public Coordinates coordinates() {
        return key.coordinates().with(ResultKey.RUN, run);
    }

    @Override
    public Set<String> essentialConditions() {
        return JmhConditions.ESSENTIAL;
    }

    @Override
    public boolean hasBaselinesAlong(List<Coordinate> axis) {
        return axis.equals(key.description().baselines().axis().coordinates());
    }

    public int rounds() {
        return figures.values().stream().mapToInt(figure -> figure.forks().rounds()).max().orElse(0);
    }

    public String param(String param) {
        return key.param(param);
    }

    public boolean has(String figure) {
        return figure(figure).isMeasured();
    }

    /** Returns the counters that the benchmark reported without values, because its system did not measure them. */
    public List<AuxCounter> unmeasuredCounters() {
        return key.description().counters().stream()
                .filter(counter -> figures.containsKey(counter.name()) && !has(counter.name())).toList();
    }

    /** Returns one value for each round: NaN if that round's fork lacks the figure. */
    public ForkValues values(String figure) {
        return figure(figure).forks().resized(rounds());
    }

    /** Returns the same in another unit. All values are NaN if they can't be converted. */
    public ForkValues valuesIn(String figure, String unit) {
        return figure(figure).in(unit).map(Figure::forks).orElse(new ForkValues()).resized(rounds());
    }

    /** Returns this score with one figure in another unit. It has no values if they can't be converted. */
    public Score in(String figure, String unit) {
        Map<String, Figure> converted = new TreeMap<>(figures);
        converted.put(figure, figure(figure).in(unit).orElse(Figure.NONE));
        return new Score(key, conditions, converted, run, isWarmingUp, failedForks);
    }

    @Override
    public List<String> counted() {
        List<String> wanted = key.description().countedFigures(key.isSampled());
        List<String> measured = wanted.stream().filter(this::has).toList();
        if (!measured.isEmpty()) {
            return measured;
        }
        boolean hasLatencyInstead = !unmeasuredCounters().isEmpty() && has(Description.P50);
        return List.of(hasLatencyInstead ? Description.P50 : wanted.getFirst());
    }

    /** Returns the figure that decides a comparison. */
    public String decisive() {
        return counted().getFirst();
    }

    /** Returns the measured figures whose meaning is known, the decisive one first. */
    public List<String> described() {
        Set<String> names = new LinkedHashSet<>(counted());
        if (key.description().hasScore()) {
            names.add(Description.SCORE);
        }
        key.description().counters().forEach(counter -> names.add(counter.name()));
        return names.stream().filter(this::has).toList();
    }

    /**
     * Returns the parts of a {@code @Group}: the secondary figures of several threads that have the score's unit. JMH's
     * file does not tell them from counters of operations.
     */
    private List<String> parts() {
        if (!key.description().isForeign() || key.threads() < 2) {
            return List.of();
        }
        String unit = figure(Description.SCORE).unit();
        return figures.keySet().stream().filter(name -> figure(name).unit().equals(unit))
                .filter(name -> !name.equals(Description.SCORE) && !isPercentile(name)).toList();
    }

    /** Returns the other figures whose meaning is known, the parts, and the allocation. */
    @Override
    public List<String> shown() {
        List<String> shown = new ArrayList<>(described());
        shown.removeAll(counted());
        shown.addAll(parts());
        if (hasAllocation()) {
            shown.add(ALLOCATION);
        }
        return shown;
    }

    @Override
    public List<String> selectors(String figure) {
        if (figure.equals(ALLOCATION) && hasAllocation()) {
            return List.of("alloc", figure);
        }
        return parts().contains(figure) ? List.of(figure, "parts") : List.of(figure);
    }

    /** JMH's own score needs no name if it is the only figure that counts. */
    @Override
    public String label(String figure) {
        if (figure.equals(Description.SCORE) && counted().equals(List.of(figure))) {
            return "";
        }
        return figure.equals(ALLOCATION) ? "allocation" : figure;
    }

    /** A foreign benchmark may have a counter of the same name as ours, with another meaning. */
    @Override
    public Phase phase(String figure) {
        return switch (key.description().counter(figure).map(AuxCounter::name).orElse("")) {
            case AuxCounter.NODE_CPU -> Phase.WARM;
            case AuxCounter.COLD_CPU -> Phase.COLD;
            default -> Phase.UNNAMED;
        };
    }

    /** Returns whether JMH's score is a rate. The unit decides; the mode does if the unit is unknown. */
    boolean isRate() {
        Optional<Unit> unit = Unit.parse(figure(Description.SCORE).unit());
        return unit.map(Unit::isRate).orElse(key.mode().equals(ResultKey.THROUGHPUT));
    }

    /** Of a figure whose meaning is unknown, more is better if it is a rate, and less otherwise. */
    @Override
    public Quantity quantity(String figure) {
        if (figure.equals(Description.SCORE)) {
            return isRate() ? Quantity.SPEED : Quantity.TIME;
        }
        if (figure.equals(ALLOCATION)) {
            return Quantity.ALLOCATION;
        }
        Optional<AuxCounter> counter = key.description().counter(figure);
        if (counter.isPresent()) {
            return Quantity.cost(counter.get().meaning());
        }
        if (isPercentile(figure)) {
            return Quantity.cost(figure + " latency");
        }
        boolean isPart = parts().contains(figure);
        if (isPart ? isRate() : Unit.parse(figure(figure).unit()).filter(Unit::isRate).isPresent()) {
            return new Quantity(figure + " rate", true);
        }
        return Quantity.cost(isPart ? "time per " + figure : figure);
    }

    /** For a whole node, JMH sees only the driver's allocation. */
    private boolean hasAllocation() {
        return has(ALLOCATION) && !key.description().isWholeNode();
    }

    /** The whole bytes that an operation allocates; empty if they are unknown. */
    public String allocation() {
        return hasAllocation() ? Numbers.format(Math.rint(figure(ALLOCATION).score())) : "";
    }
}
