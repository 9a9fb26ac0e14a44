package gcounter.bench.tool.catalog;

import gcounter.bench.wholenode.NodeKind;
import gcounter.services.flags.OptionRules;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Knows the parameters that label a result of our benchmarks, but don't reach the code of every case. Stateless. */
public final class IgnoredSettings {
    /** It always has a value, so only several of them ask for an effect. */
    public static final String STORE_MICROS = "storeMicros";

    private static final String PATH_WITH_QUEUE = "adder+queue";

    private IgnoredSettings() {}

    /** Returns whether all values of a parameter give the same program in this case. */
    public static boolean ignores(ResultKey key, String param) {
        return reason(key, param).isPresent();
    }

    /**
     * Rejects a parameter that all of these cases ignore.
     *
     * @throws OptionRules.InvalidOptionException that says why
     */
    public static void requireEffect(Collection<ResultKey> keys, String param) {
        List<String> reasons = keys.stream().flatMap(key -> reason(key, param).stream()).toList();
        if (!keys.isEmpty() && reasons.size() == keys.size()) {
            throw new OptionRules.InvalidOptionException("the parameter " + param + " has no effect on "
                    + reasons.getFirst() + "; leave it out, or add a case that reads it");
        }
    }

    private static Optional<String> reason(ResultKey key, String param) {
        if (key.description().isForeign()) {
            return Optional.empty();
        }
        String path = key.param(Baselines.PATHS.param());
        String node = key.param(ResultKey.NODE);
        if (param.equals("queue") && !path.equals(PATH_WITH_QUEUE)) {
            return Optional.of("path=" + path + ", because only path=" + PATH_WITH_QUEUE + " has such a queue");
        }
        if (param.equals(STORE_MICROS) && node.equals(NodeKind.floor.name())) {
            return Optional.of("node=floor, because it uses no store");
        }
        if (param.equals(ResultKey.OPTIONS) && key.isBaselineNode()) {
            return Optional.of("node=" + node + ", because only node=counter gets options");
        }
        return Optional.empty();
    }
}
