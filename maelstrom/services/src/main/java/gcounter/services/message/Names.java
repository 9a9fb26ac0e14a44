package gcounter.services.message;

import java.util.Set;
import java.util.regex.Pattern;

/** Recognises clients and services by their names. Stateless. */
public final class Names {
    /** The result of {@link #clientNumber} for other names. */
    public static final int NO_CLIENT = -1;

    private static final Set<String> SERVICES = Set.of("seq-kv", "lin-kv", "lww-kv", "lin-tso");
    private static final Pattern CLIENT = Pattern.compile("c(0|[1-9][0-9]{0,8})");

    private Names() {
    }

    /** Whether this is a client's name. As in Maelstrom, the first letter decides. */
    public static boolean isClient(String name) {
        return !name.isEmpty() && name.charAt(0) == 'c';
    }

    /** Whether this is a service; nodes can't have such names. */
    public static boolean isService(String name) {
        return SERVICES.contains(name);
    }

    /** The number in a name such as {@code c17}, or {@link #NO_CLIENT}. Leading zeros are not allowed. */
    public static int clientNumber(String name) {
        return CLIENT.matcher(name).matches() ? Integer.parseInt(name.substring(1)) : NO_CLIENT;
    }
}
