package gcounter.node;

import gcounter.node.flusher.DutyCycle.Turns;
import gcounter.node.intake.IdleStrategy;
import java.util.HashSet;
import java.util.Set;

/**
 * Reads options that are spelled {@code --slots 4} or {@code --slots=4}. Loading picocli adds about 70 % to the CPU
 * time of the node's start, and an experiment with an option would measure that. Picocli still reads everything else:
 * {@code --help}, argument files, and mistakes. {@code PlainArgumentsTest} checks that both readers agree. Stateless.
 */
final class PlainArguments {
    private PlainArguments() {}

    /** Returns the options, or null if picocli has to read these arguments. It does not check ranges. */
    static NodeOptions read(String... args) {
        NodeOptions options = new NodeOptions();
        Set<String> seen = new HashSet<>();
        int next = 0;
        while (next < args.length) {
            String[] parts = args[next++].split("=", 2);
            boolean hasValue = parts.length == 2;
            if (!hasValue && next == args.length) {
                return null;
            }
            String name = parts[0];
            String value = hasValue ? parts[1] : args[next++];
            if (!seen.add(name) || !set(options, name, value)) {
                return null;
            }
        }
        return options;
    }

    /** Returns whether there is such an option, and the value has its type. */
    private static boolean set(NodeOptions options, String name, String value) {
        try {
            switch (name) {
                case "--ack" -> options.ack = constant(NodeOptions.Ack.values(), value);
                case "--read" -> options.reads = constant(NodeOptions.Reads.values(), value);
                case "--flusher" -> options.flusher = constant(Turns.values(), value);
                case "--idle" -> options.idle = constant(IdleStrategy.values(), value);
                case "--commit-interval" -> options.commitMillis = Double.parseDouble(value);
                case "--slots" -> options.slots = Integer.parseInt(value);
                case "--max-waiting" -> options.maxWaiting = Integer.parseInt(value);
                case "--gossip-interval" -> options.gossipMillis = Integer.parseInt(value);
                case "--lookup-interval" -> options.lookupMillis = Integer.parseInt(value);
                case "--rehearsal" -> options.rehearsalMillis = Integer.parseInt(value);
                case "--stats" -> options.statsSeconds = Integer.parseInt(value);
                default -> throw new IllegalArgumentException(name);
            }
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Does what {@code Enum.valueOf} does, without its reflection, which is slow to start. */
    private static <E extends Enum<E>> E constant(E[] constants, String name) {
        for (E constant : constants) {
            if (constant.name().equals(name)) {
                return constant;
            }
        }
        throw new IllegalArgumentException(name);
    }
}
