package gcounter.bench.tool.catalog;

import com.google.common.hash.Hashing;
import gcounter.bench.wholenode.NodeSettings;
import gcounter.lab.measurement.Coordinate;
import gcounter.lab.measurement.Coordinates;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads {@link Coordinates} in JMH's terms: benchmark, mode, threads and parameters. Together they identify what was
 * measured. The key of a case lacks the coordinate that is compared. Immutable.
 */
public record ResultKey(Coordinates coordinates) {
    public static final String THROUGHPUT = "thrpt";
    /** The parameter that selects a whole node. */
    public static final String NODE = NodeSettings.NODE;
    /** The parameter with the options of our node. */
    public static final String OPTIONS = NodeSettings.OPTIONS;
    /** The parameter with the name of a variant of the node, such as another revision. */
    public static final String VARIANT = "variant";
    /** Takes the place of {@link #VARIANT} in a benchmark that has a parameter of that name. No field can have this. */
    public static final String BENCH_VARIANT = "bench.variant";

    /** The package and the class. */
    public static final Coordinate BENCHMARK = new Coordinate("benchmark", Coordinate.Kind.NAME);
    public static final Coordinate METHOD = new Coordinate("method", Coordinate.Kind.NAME);
    public static final Coordinate MODE = new Coordinate("mode", Coordinate.Kind.SETTING);
    public static final Coordinate THREADS = new Coordinate("threads", Coordinate.Kind.SETTING);
    /** The coordinates that make up {@link #benchmark}. */
    public static final List<Coordinate> CLASS_AND_METHOD = List.of(BENCHMARK, METHOD);
    /** Sets two files apart. */
    public static final Coordinate RUN = new Coordinate("run", Coordinate.Kind.NAME);

    /** A report prints the values of these parameters alone: {@code 25}, and not {@code variant=25}. */
    private static final Set<String> PARAMS_WITH_NAMES = Set.of(VARIANT, BENCH_VARIANT, OPTIONS);
    private static final String SAMPLED = "sample";
    private static final String SINGLE_SHOT = "ss";

    /** @param params an empty value counts as no parameter */
    public ResultKey(String benchmark, String mode, int threads, Map<String, String> params) {
        this(coordinatesOf(benchmark, mode, threads, params));
    }

    /** Returns the coordinate of a parameter. */
    public static Coordinate parameter(String name) {
        boolean hasNames = PARAMS_WITH_NAMES.contains(name);
        return new Coordinate(name, hasNames ? Coordinate.Kind.NAME : Coordinate.Kind.PARAMETER);
    }

    private static Coordinates coordinatesOf(String benchmark, String mode, int threads, Map<String, String> params) {
        int dot = benchmark.lastIndexOf('.');
        Map<Coordinate, String> all = new LinkedHashMap<>();
        all.put(BENCHMARK, benchmark.substring(0, Math.max(0, dot)));
        all.put(METHOD, benchmark.substring(dot + 1));
        params.forEach((name, value) -> all.put(parameter(name), Objects.requireNonNullElse(value, "")));
        all.put(MODE, mode);
        all.put(THREADS, Integer.toString(threads));
        return new Coordinates(all);
    }

    /** Returns package, class and method. */
    public String benchmark() {
        String type = coordinates.get(BENCHMARK);
        String method = coordinates.get(METHOD);
        return type.isEmpty() || method.isEmpty() ? type + method : type + "." + method;
    }

    /** Returns JMH's short name for the mode, such as {@code thrpt}. */
    public String mode() {
        return coordinates.get(MODE);
    }

    public int threads() {
        String threads = coordinates.get(THREADS);
        return threads.isEmpty() ? 0 : Integer.parseInt(threads);
    }

    public Map<String, String> params() {
        Map<String, String> params = new LinkedHashMap<>();
        coordinates.values().forEach((coordinate, value) -> {
            if (coordinate.equals(parameter(coordinate.name()))) {
                params.put(coordinate.name(), value);
            }
        });
        return params;
    }

    public Description description() {
        return Catalog.describe(benchmark());
    }

    /** Returns class and method, without the package. */
    public String name() {
        return withoutPackage(benchmark());
    }

    static String withoutPackage(String benchmark) {
        int beforeMethod = benchmark.lastIndexOf('.');
        return benchmark.substring(benchmark.lastIndexOf('.', beforeMethod - 1) + 1);
    }

    /** Returns the value of a parameter, or of {@code threads} or {@code mode}; empty if there is none. */
    public String param(String param) {
        return params().getOrDefault(param, switch (param) {
            case "threads" -> String.valueOf(threads());
            case "mode" -> mode();
            default -> "";
        });
    }

    /** Returns whether {@link #param} has each of these values. */
    public boolean has(Map<String, String> values) {
        return values.entrySet().stream().allMatch(one -> param(one.getKey()).equals(one.getValue()));
    }

    public ResultKey without(String param) {
        return new ResultKey(coordinates.without(List.of(parameter(param))));
    }

    /** Returns whether it measures a whole node other than {@code counter}, which gets no options. */
    public boolean isBaselineNode() {
        return description().baselines().param().equals(NODE) && !isProduct();
    }

    /** Returns whether the times of single operations were sampled, so that there are percentiles. */
    public boolean isSampled() {
        return mode().equals(SAMPLED);
    }

    public boolean isSingleShot() {
        return mode().equals(SINGLE_SHOT);
    }

    /** Returns whether it measures the product, and not one of its baselines. */
    public boolean isProduct() {
        Baselines baselines = description().baselines();
        return param(baselines.param()).equals(baselines.ours());
    }

    /**
     * Names the program that a profile shows: a whole node, or else the benchmark's method. Our node in another mode is
     * still our node.
     */
    public String program() {
        if (!description().isWholeNode()) {
            return benchmark();
        }
        return Baselines.isOwnOption(param(NODE)) ? Baselines.NODES.ours() : param(NODE);
    }

    /** Returns the start of the names of its profiles. The hash keeps {@code HEAD^} and {@code HEAD^^} apart. */
    public String fileName() {
        String exact = benchmark() + mode() + new TreeMap<>(params());
        return fileNameWithoutHash() + "-" + Hashing.crc32().hashString(exact, StandardCharsets.UTF_8);
    }

    /** Returns the name under which older releases stored its profiles. */
    public String fileNameWithoutHash() {
        return (name() + new TreeMap<>(params())).replaceAll("[^A-Za-z0-9.+]+", "-").replaceFirst("-$", "");
    }

    /** Returns the name and the parameters, for people. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(name());
        params().forEach((param, value) -> text.append(' ').append(param).append('=').append(value));
        return text.toString();
    }
}
