package gcounter.bench.tool.catalog;

import gcounter.bench.wholenode.NodeKind;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of settings that label a result, but don't reach its code. A run prints the warnings at its start, and its
 * report repeats them. Stateless.
 */
public final class IgnoredSettings {
    private static final String QUEUE = "queue";
    private static final String PATH_WITH_QUEUE = "adder+queue";
    private static final String STORE_MICROS = "storeMicros";

    private IgnoredSettings() {}

    /** Returns a warning for each parameter that some of the paths or nodes don't read. */
    public static List<String> parameters(Collection<ResultKey> keys) {
        List<ResultKey> ours = keys.stream().filter(key -> !key.description().isForeign()).toList();
        return Stream.of(queue(ours), store(ours)).flatMap(Optional::stream).toList();
    }

    private static Optional<String> queue(List<ResultKey> keys) {
        String paths = keys.stream().filter(key -> !key.param(QUEUE).isEmpty())
                .map(key -> key.param(Baselines.PATHS.param())).filter(path -> !path.equals(PATH_WITH_QUEUE))
                .distinct().collect(Collectors.joining(","));
        return paths.isEmpty() ? Optional.empty() : Optional.of("-p queue has no effect on path=" + paths
                + ": only path=" + PATH_WITH_QUEUE + " reads it");
    }

    /** The parameter always has a value, so only several of them suggest an effect. */
    private static Optional<String> store(List<ResultKey> keys) {
        long values = keys.stream().filter(key -> key.param(ResultKey.NODE).equals(NodeKind.floor.name()))
                .map(key -> key.param(STORE_MICROS)).filter(value -> !value.isEmpty()).distinct().count();
        return values < 2 ? Optional.empty()
                : Optional.of("-p " + STORE_MICROS + " has no effect on node=floor: it uses no store");
    }

    /** Returns a warning for a run with {@code --rev}, if it has baselines that run inside JMH's fork. */
    public static Optional<String> revision(Collection<ResultKey> keys) {
        if (keys.stream().noneMatch(IgnoredSettings::isBaselineInFork)) {
            return Optional.empty();
        }
        return Optional.of("--rev replaces only the node's classes in this benchmark; the code of its baselines is"
                + " today's on all sides");
    }

    /** The parser {@code scanner} is no such baseline, because it is the node's own. */
    private static boolean isBaselineInFork(ResultKey key) {
        String variant = key.param(key.description().baselines().param());
        return !key.description().isWholeNode() && !key.isProduct() && !Baselines.isOwnOption(variant);
    }
}
