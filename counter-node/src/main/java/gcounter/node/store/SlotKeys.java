package gcounter.node.store;

import gcounter.node.wire.Outbox;

/** Names the slots in the store: {@code g-counter/n0} is a main slot, and {@code g-counter/n0/1} an extra one. */
public final class SlotKeys {
    private static final String PREFIX = "g-counter/";

    private SlotKeys() {}

    /** @param number 0 for the main slot */
    public static String name(String node, int number) {
        return PREFIX + node + (number == 0 ? "" : "/" + number);
    }

    /** The name as JSON. */
    public static String key(String node, int number) {
        return Outbox.quote(name(node, number));
    }

    /** The node whose slot has this name; null for any other name. */
    static String node(String name) {
        if (!name.startsWith(PREFIX)) {
            return null;
        }
        int end = name.indexOf('/', PREFIX.length());
        boolean isSlot = end < 0 || end < name.length() - 1 && name.chars().skip(end + 1L).allMatch(Character::isDigit);
        return isSlot ? name.substring(PREFIX.length(), end < 0 ? name.length() : end) : null;
    }
}
