package gcounter.bench.tool.catalog;

import com.google.common.collect.ImmutableMap;
import gcounter.lab.comparison.Axis;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The baselines with which a benchmark compares the product. Immutable.
 *
 * @param param   the parameter that selects a variant
 * @param ours    the variant that the product uses
 * @param subject what headings call ours
 * @param names   the baselines that ours should beat
 */
public record Baselines(String param, String ours, String subject, List<String> names) {
    static final Baselines PATHS = new Baselines("path", "node", "Our add path",
            List.of("striped", "lock", "synchronized"));
    static final Baselines CONTENDED_PATHS = new Baselines("path", "node", "Our add path with parsing",
            List.of("lock", "synchronized", "striped"));
    static final Baselines NODES =
            new Baselines("node", "counter", "Our node", List.of("mutex", "locked", "cas_per_add"));
    static final Baselines IDLE_STRATEGIES =
            new Baselines("idle", "park", "Our parked node", List.of("yield", "spin"));
    static final Baselines PARSERS =
            new Baselines("parser", "shapes", "Our parser for floods", List.of("databind"));
    static final Baselines NONE = new Baselines("", "", "", List.of());

    /** The variants that are the product itself, in another mode. */
    private static final Set<String> OWN_OPTIONS = Set.of("one_slot", "own_thread", "yield", "spin", "scanner");
    private static final Map<String, String> EXPLANATIONS = ImmutableMap.<String, String>builder()
            .put("mutex-node", "group commit under one lock")
            .put("locked-node", "our node with a lock in its add path")
            .put("queue-node", "our node with a queue element for each request")
            .put("no-groups-node", "no batching: mutex-node with a commit for each add")
            .put("cas-per-add-node", "the usual solution, a read and a CAS for each add")
            .put("one-slot-node", "our node with --slots 1")
            .put("own-thread-node", "our node with --flusher thread")
            .put("commit-node", "the least that keeps the promise")
            .put("floor-node", "answers from memory and stores nothing")
            .put("striped", "a buffer and a lock for each handler")
            .put("lock", "one buffer for all handlers")
            .put("synchronized", "one buffer for all handlers")
            .put("adder+queue", "lock-free too, with an object for each add")
            .put("disruptor", "the LMAX Disruptor, one ring for all handlers")
            .put("disruptor-rings", "a Disruptor for each handler")
            .put("scanner", "the node's general parser")
            .put("databind", "Jackson Databind")
            .buildOrThrow();

    /** Returns the axis of ours and the baselines. The options are part of a node's name, because others lack them. */
    public Axis axis() {
        List<String> params = equals(NODES) ? List.of(param, ResultKey.OPTIONS) : List.of(param);
        return Axis.along(params.stream().map(ResultKey::parameter).toList());
    }

    /** Returns whether a variant is the product in another mode, so that a win against it beats nobody else. */
    public static boolean isOwnOption(String variant) {
        return OWN_OPTIONS.contains(variant);
    }

    /** Returns the name of a variant in a picture. A whole node goes by the name of its launcher. */
    public String nameOf(String variant) {
        return equals(NODES) ? variant.replace('_', '-') + "-node" : variant;
    }

    /** Returns the heading over a picture's rows, with a few words on the baseline. */
    public static String heading(String subject, String baseline) {
        String heading = subject + " against " + baseline;
        if (EXPLANATIONS.containsKey(baseline)) {
            return heading + " (" + EXPLANATIONS.get(baseline) + ")";
        }
        return heading;
    }
}
