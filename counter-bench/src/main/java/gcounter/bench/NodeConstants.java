package gcounter.bench;

import gcounter.node.CounterNode;
import gcounter.node.flusher.FlusherSettings;
import gcounter.node.intake.Lane;
import java.lang.reflect.Field;
import java.util.Optional;

/**
 * Reads the node's constants at run time. With {@code --rev}, today's benchmarks run with the classes of another
 * revision, but javac copies a constant into each class that names it. {@code NodeConstantsTest} finds such copies.
 * Stateless.
 */
public final class NodeConstants {
    private NodeConstants() {}

    /** Returns how many requests a lane holds. Older releases have that number in another class. */
    public static int laneCapacity() {
        return find(Lane.class, "CAPACITY").or(() -> find(CounterNode.class, "QUEUE"))
                .orElseThrow(() -> missing("Lane.CAPACITY"));
    }

    /** Returns how many requests the flusher drains in a turn at most. */
    public static int drainLimit() {
        return find(FlusherSettings.class, "DRAIN_LIMIT").orElseThrow(() -> missing("FlusherSettings.DRAIN_LIMIT"));
    }

    private static Optional<Integer> find(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return Optional.of(field.getInt(null));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    private static IllegalStateException missing(String constant) {
        return new IllegalStateException("the benchmark needs " + constant + ", which this revision lacks");
    }
}
