package gcounter.node.store;

/** Names the slots in the store: {@code g-counter/n0} is a main slot, and {@code g-counter/n0/1} an extra one. */
public final class SlotKeys {
    private static final String PREFIX = "g-counter/";

    private SlotKeys() {}

    /** @param number 0 for the main slot */
    public static String key(String node, int number) {
        return PREFIX + node + (number == 0 ? "" : "/" + number);
    }

    /** The node whose slot has this key; null for any other key. */
    static String node(String key) {
        if (!key.startsWith(PREFIX)) {
            return null;
        }
        int end = key.indexOf('/', PREFIX.length());
        boolean isSlot = end < 0 || end < key.length() - 1 && key.chars().skip(end + 1L).allMatch(Character::isDigit);
        return isSlot ? key.substring(PREFIX.length(), end < 0 ? key.length() : end) : null;
    }
}
