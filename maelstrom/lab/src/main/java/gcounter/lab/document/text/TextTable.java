package gcounter.lab.document.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lays rows out in aligned columns, for terminals. Stateless. */
public final class TextTable {
    private static final String GAP = "  ";

    private TextTable() {
    }

    /**
     * @param head the columns' headings; a leading # marks a column of numbers, which is aligned to the right
     * @param rows as many cells each as there are headings
     */
    public static String of(List<String> head, List<List<String>> rows) {
        List<List<String>> all = new ArrayList<>(rows);
        all.add(0, head.stream().map(heading -> heading.replaceFirst("^#", "")).toList());
        int[] widths = IntStream.range(0, head.size())
                .map(i -> all.stream().mapToInt(row -> row.get(i).length()).max().orElse(0)).toArray();
        return all.stream().map(row -> IntStream.range(0, widths.length).mapToObj(i -> {
            String space = " ".repeat(widths[i] - row.get(i).length());
            return head.get(i).startsWith("#") ? space + row.get(i) : row.get(i) + space;
        }).collect(Collectors.joining(GAP)).stripTrailing() + "\n").collect(Collectors.joining());
    }
}
