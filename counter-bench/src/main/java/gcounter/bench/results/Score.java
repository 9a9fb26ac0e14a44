package gcounter.bench.results;

import gcounter.bench.catalog.AuxCounter;
import gcounter.bench.experiment.Difference;
import gcounter.bench.experiment.Phase;
import gcounter.bench.experiment.Quantity;
import gcounter.bench.stats.ForkValues;
import gcounter.maelstrom.plot.Numbers;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The result of one benchmark with one set of parameters, reduced to one value for each figure and fork. Immutable.
 *
 * @param benchmark class and method
 * @param mode      JMH's short name for it, such as {@code thrpt}
 * @param unit      of the score
 * @param figures   what was measured, by name: {@link #MEAN}, percentiles such as {@code p99} where single operations
 *                  were sampled, and JMH's secondary metrics
 */
public record Score(String benchmark, String mode, int threads, Map<String, String> params, String unit,
        Map<String, ForkValues> figures) {
    /** The figure that is JMH's score. */
    public static final String MEAN = "mean";
    /** CPU time, in benchmarks that measure it in place of JMH's score. */
    public static final String CPU = "cpu";
    /** The CPU time that a whole node takes for a request, where the score is its throughput. */
    public static final String NODE_CPU = "nodeCpu";
    /** The same over the first requests of a node, its start included. */
    public static final String COLD_CPU = "coldCpu";
    /** Bytes that an operation allocates. */
    public static final String ALLOCATION = "gc.alloc.rate.norm";

    static final String THROUGHPUT = "thrpt";
    static final List<String> PERCENTILES = List.of("p50", "p90", "p99", "p99.9");

    private static final String SAMPLED = "sample";
    private static final String MEDIAN = "p50";

    /**
     * Makes a score from a single measurement that did not come from JMH.
     *
     * @param others further figures, by name
     */
    public static Score single(String benchmark, Map<String, String> params, String unit, double value,
            Map<String, Double> others) {
        Map<String, ForkValues> figures = new TreeMap<>();
        others.forEach((name, other) -> figures.put(name, new ForkValues(other)));
        figures.put(MEAN, new ForkValues(value));
        return new Score(benchmark, THROUGHPUT, 1, params, unit, figures);
    }

    /** Identifies the benchmark across runs. It leaves the package out, because that may have changed. */
    public Object identity() {
        return identityWithout("");
    }

    public Object identityWithout(String param) {
        Map<String, String> others = new TreeMap<>(params);
        others.remove(param);
        return List.of(name(), mode, threads, others);
    }

    /** Converts the score to another of JMH's units. Returns it unchanged if that is not possible. */
    public Score in(String otherUnit) {
        return Unit.conversion(unit, otherUnit).map(conversion -> {
            Map<String, ForkValues> converted = new TreeMap<>(figures);
            converted.replaceAll((name, forks) -> name.equals(MEAN) || (isSampled() && PERCENTILES.contains(name))
                    ? forks.map(conversion) : forks);
            return new Score(benchmark, mode, threads, params, otherUnit, converted);
        }).orElse(this);
    }

    /**
     * Appends the forks of a later run of the same benchmark.
     *
     * @throws IllegalArgumentException if its unit can't be converted
     */
    Score and(Score later) {
        Score more = later.in(unit);
        if (!more.unit(figure()).equals(unit(figure()))) {
            throw new IllegalArgumentException("is in " + more.unit + ", but an earlier one of " + key() + " is in "
                    + unit);
        }
        ForkValues none = new ForkValues();
        Map<String, ForkValues> all = new TreeMap<>(figures);
        all.putAll(more.figures);
        all.replaceAll((name, unused) -> figures.getOrDefault(name, none)
                .and(rounds(), more.figures.getOrDefault(name, none).and(more.rounds(), none)));
        return new Score(benchmark, mode, threads, params, unit, all);
    }

    public int rounds() {
        return figures.values().stream().mapToInt(forks -> (int) forks.observations().count()).max().orElse(0);
    }

    /** Whether the benchmark's name starts with this text, and its parameters include these. */
    public boolean isOf(String benchmarkName, Map<String, String> some) {
        return name().startsWith(benchmarkName)
                && some.entrySet().stream().allMatch(one -> param(one.getKey()).equals(one.getValue()));
    }

    /** The benchmark's class, without its package, and method. */
    public String name() {
        return benchmark.substring(benchmark.lastIndexOf('.', benchmark.lastIndexOf('.') - 1) + 1);
    }

    /** The name and the parameters, for people. */
    public String key() {
        return keyWithout("");
    }

    /** The start of the names of its profiles. The parameters are sorted, because their order varies. */
    public String fileName() {
        return (name() + new TreeMap<>(params)).replaceAll("[^A-Za-z0-9.+]+", "-").replaceFirst("-$", "");
    }

    public String keyWithout(String param) {
        StringBuilder key = new StringBuilder(name());
        params.forEach((name, value) -> key.append(name.equals(param) ? "" : " " + name + "=" + value));
        return key.toString();
    }

    /** The key of a figure, with the number of threads if nothing else distinguishes it from another score. */
    public String key(String figure, List<Score> others) {
        boolean isAmbiguous = others.stream().anyMatch(other -> other.threads != threads
                && other.benchmark.equals(benchmark) && other.params.equals(params));
        return key() + (isAmbiguous ? " threads=" + threads : "") + (figure.equals(figure()) ? "" : " " + figure);
    }

    /** The value of a parameter, or of {@code threads}, {@code mode} or {@code name}; empty if there is none. */
    public String param(String param) {
        return params.getOrDefault(param, switch (param) {
            case "threads" -> String.valueOf(threads);
            case "mode" -> mode;
            case "name" -> name();
            default -> "";
        });
    }

    /** Whether the single times of operations were sampled, so that there are percentiles. */
    public boolean isSampled() {
        return mode.equals(SAMPLED);
    }

    /** The benchmark's main figure. */
    public String figure() {
        return figures.containsKey(CPU) && AuxCounter.of(this, CPU).isPresent() ? CPU : MEAN;
    }

    /** The figure that decides a comparison. */
    public String decisive() {
        return isSampled() ? MEDIAN : figure();
    }

    /** The measured figures that a table shows. */
    public List<String> compared() {
        return Stream.concat(isSampled() ? Stream.of(MEDIAN, "p99", MEAN) : Stream.of(figure()),
                AuxCounter.of(this).map(AuxCounter::name)).distinct().filter(figures::containsKey).toList();
    }

    /** Whether more of the main figure is better. */
    public boolean isRate() {
        return quantity(figure()).moreIsBetter();
    }

    /** Whether the mode says rate and the unit says time, or the reverse. */
    boolean contradictsItsMode() {
        return figure().equals(MEAN) && isRate() != mode.equals(THROUGHPUT);
    }

    /** The meaning of a figure. The unit decides whether the score is a rate; the mode does if the unit is unknown. */
    public Quantity quantity(String figure) {
        if (figure.equals(MEAN) && Unit.parse(unit).map(Unit::isRate).orElse(mode.equals(THROUGHPUT))) {
            return Quantity.SPEED;
        }
        String name = AuxCounter.of(this, figure).map(AuxCounter::meaning)
                .orElse(figure.equals(MEAN) ? "time per operation" : figure + " latency");
        return new Quantity(name, name.endsWith("latency") ? "has" : "takes", "more " + name, "less " + name, false);
    }

    /** The unit of a figure, for people. */
    public String unit(String figure) {
        return AuxCounter.of(this, figure).map(AuxCounter::unit).orElse(unit).replaceAll("\\bus\\b", "µs");
    }

    boolean isWholeNode() {
        return benchmark.contains(".wholenode.");
    }

    /** The bytes that an operation allocates. Empty for a whole node, because JMH sees only the driver's. */
    public String allocation() {
        return !figures.containsKey(ALLOCATION) || isWholeNode() ? ""
                : Numbers.format(Math.rint(figures.get(ALLOCATION).mean()));
    }

    /**
     * The values of a figure, one for each fork.
     *
     * @return null when there is no such figure
     */
    public ForkValues values(String figure) {
        return figures.get(figure);
    }

    /** Returns one value for each round: NaN if that round's fork lacks the figure. */
    public List<Double> byRound(String figure) {
        return padded(figure).observations().boxed().toList();
    }

    /** Returns the same, for a comparison with a reference: see {@link ForkValues#pairedWith}. */
    public List<Double> pairedWith(Score reference, String figure) {
        return padded(figure).pairedWith(reference.padded(figure));
    }

    private ForkValues padded(String figure) {
        ForkValues none = new ForkValues();
        return figures.getOrDefault(figure, none).and(rounds(), none);
    }

    Difference against(Score reference, String figure, Quantity quantity, Phase phase) {
        Score converted = reference.in(unit);
        return new Difference(quantity, phase, converted.byRound(figure), pairedWith(converted, figure));
    }
}
