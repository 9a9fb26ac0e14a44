package gcounter.maelstrom.workload;

import gcounter.maelstrom.console.Text;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Counts the errors that clients received, by their code and the {@linkplain Text#kind kind} of their text.
 * Conductor's thread, then any one thread.
 */
public final class ErrorReplies {
    /** Bounds the memory: further texts are counted by their code alone. */
    private static final int MOST_TEXTS = 1000;
    private static final int LONGEST = 300;

    private final Map<String, Kind> kinds = new HashMap<>();

    /** Errors of one kind. */
    public static final class Kind {
        private final long code;
        private final String text;
        private final BitSet nodes = new BitSet();
        private long count;

        private Kind(long code, String text) {
            this.code = code;
            this.text = text;
        }

        /** Maelstrom's error code, or {@code Reply.NONE} for a malformed reply. */
        public long code() {
            return code;
        }

        /** The text of the first of them. */
        public String text() {
            return text;
        }

        /** The indexes of the nodes that sent it. */
        public IntStream nodes() {
            return nodes.stream();
        }

        public long count() {
            return count;
        }
    }

    public void add(int node, long code, String text) {
        String key = code + " " + (kinds.size() < MOST_TEXTS ? Text.kind(text, LONGEST) : "");
        Kind kind = kinds.computeIfAbsent(key, _ -> new Kind(code, Text.shorten(text, LONGEST)));
        kind.nodes.set(node);
        kind.count++;
    }

    /** All kinds, the most frequent first. */
    public List<Kind> kinds() {
        List<Kind> all = new ArrayList<>(kinds.values());
        all.sort(Comparator.comparingLong(Kind::count).reversed().thenComparing(Kind::text));
        return all;
    }
}
