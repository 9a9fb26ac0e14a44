package gcounter.lab.document.text;

import java.util.Collection;
import java.util.stream.Collectors;

/** Formats a list of any length for a sentence. Stateless. */
public final class ShortList {
    private static final int SHOWN = 5;

    private ShortList() {}

    /** Names the first five items, and counts the others. */
    public static String of(Collection<String> items) {
        String shown = items.stream().limit(SHOWN).collect(Collectors.joining(", "));
        return items.size() <= SHOWN ? shown : shown + " and " + (items.size() - SHOWN) + " more";
    }
}
