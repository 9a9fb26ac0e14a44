package gcounter.bench.tool.catalog;

import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Warns of settings that label a result, but don't reach its code. A run prints the warnings at its start, and its
 * report repeats them. Stateless.
 */
public final class IgnoredSettings {
    private static final String QUEUE = "queue";
    private static final String PATH_WITH_QUEUE = "adder+queue";

    private IgnoredSettings() {}

    /** Returns a warning if {@code -p queue} labels an add path that does not read it. */
    public static Optional<String> queue(Collection<ResultKey> keys) {
        String paths = keys.stream().filter(key -> !key.description().isForeign() && !key.param(QUEUE).isEmpty())
                .map(key -> key.param(Baselines.PATHS.param())).filter(path -> !path.equals(PATH_WITH_QUEUE))
                .distinct().collect(Collectors.joining(","));
        return paths.isEmpty() ? Optional.empty() : Optional.of("-p queue has no effect on path=" + paths
                + ": only path=" + PATH_WITH_QUEUE + " reads it");
    }

    /** Returns a warning for a run with {@code --rev}, if it has baselines that run inside JMH's fork. */
    public static Optional<String> revision(Collection<ResultKey> keys) {
        boolean hasBaselines = keys.stream().anyMatch(key -> !key.isProduct() && !key.description().isWholeNode());
        return !hasBaselines ? Optional.empty() : Optional.of("--rev replaces only the node's classes in this"
                + " benchmark; the code of its baselines is today's on all sides");
    }
}
