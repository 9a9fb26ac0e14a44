package gcounter.bench.jmh.catalog;

import com.google.common.hash.Hashing;
import gcounter.bench.wholenode.NodeSettings;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Identifies what was measured. These are all fields of a JMH result that do so. Immutable.
 *
 * @param benchmark package, class and method
 * @param mode      JMH's short name for it, such as {@code thrpt}
 * @param params    an empty value counts as no parameter, because older runs lack it
 */
public record ResultKey(String benchmark, String mode, int threads, Map<String, String> params) {
    public static final String THROUGHPUT = "thrpt";
    /** The parameter that selects a whole node. */
    public static final String NODE = NodeSettings.NODE;
    /** The parameter with the options of our node. */
    public static final String OPTIONS = NodeSettings.OPTIONS;
    private static final String SAMPLED = "sample";

    public ResultKey {
        Map<String, String> given = new LinkedHashMap<>(params);
        given.values().removeIf(value -> value == null || value.isEmpty());
        params = Collections.unmodifiableMap(given);
    }

    public Description description() {
        return Catalog.describe(benchmark);
    }

    /** Returns class and method, without the package. */
    public String name() {
        return withoutPackage(benchmark);
    }

    static String withoutPackage(String benchmark) {
        int beforeMethod = benchmark.lastIndexOf('.');
        return benchmark.substring(benchmark.lastIndexOf('.', beforeMethod - 1) + 1);
    }

    /** Returns the value of a parameter, or of {@code threads} or {@code mode}; empty if there is none. */
    public String param(String param) {
        return params.getOrDefault(param, switch (param) {
            case "threads" -> String.valueOf(threads);
            case "mode" -> mode;
            default -> "";
        });
    }

    /** Returns whether {@link #param} has each of these values. */
    public boolean has(Map<String, String> values) {
        return values.entrySet().stream().allMatch(one -> param(one.getKey()).equals(one.getValue()));
    }

    public ResultKey without(String param) {
        Map<String, String> others = new LinkedHashMap<>(params);
        others.remove(param);
        return new ResultKey(benchmark, mode, threads, others);
    }

    /** Returns the part of the key that is shared by results which are compared along a parameter. */
    public ResultKey apartFrom(String param) {
        return selectsNode(param) ? without(param).without(OPTIONS) : without(param);
    }

    /** Returns the name of this result among those. The options are part of a node's name, because others lack them. */
    public String nameAlong(String param) {
        return selectsNode(param) ? (param(param) + " " + param(OPTIONS)).strip() : param(param);
    }

    private boolean selectsNode(String param) {
        return param.equals(NODE) && description().isWholeNode();
    }

    /** Returns whether it measures a whole node other than {@code counter}, which gets no options. */
    public boolean isBaselineNode() {
        return selectsNode(description().baselines().param()) && !isProduct();
    }

    /** Returns whether the times of single operations were sampled, so that there are percentiles. */
    public boolean isSampled() {
        return mode.equals(SAMPLED);
    }

    /** Returns whether it measures the product, and not one of its baselines. */
    public boolean isProduct() {
        Baselines baselines = description().baselines();
        return param(baselines.param()).equals(baselines.ours());
    }

    /** Returns the start of the names of its profiles. The hash keeps {@code HEAD^} and {@code HEAD^^} apart. */
    public String fileName() {
        String exact = benchmark + mode + new TreeMap<>(params);
        return fileNameWithoutHash() + "-" + Hashing.crc32().hashString(exact, StandardCharsets.UTF_8);
    }

    /** Returns the name under which older releases stored its profiles. */
    public String fileNameWithoutHash() {
        return (name() + new TreeMap<>(params)).replaceAll("[^A-Za-z0-9.+]+", "-").replaceFirst("-$", "");
    }

    /** Returns the name and the parameters, for people. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(name());
        params.forEach((param, value) -> text.append(' ').append(param).append('=').append(value));
        return text.toString();
    }
}
