package gcounter.maelstrom.sweep;

import com.fasterxml.jackson.core.type.TypeReference;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Renders {@code sweep.csv}. Main thread.
 *
 * @param measured the figures that some test measured
 */
record SweepCsv(Map<Point, TestFigures> tests, List<SweepFigure> measured) {
    /** Returns a line for each test, in the order in which they ran. */
    String text() {
        List<Map<String, Object>> rows = new ArrayList<>();
        tests.forEach((point, figures) -> {
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("series", point.label());
            row.putAll(columns(point.series()));
            row.put("repetition", point.repetition());
            row.put("asked", Point.figure(point.rate()));
            row.putAll(columns(figures.fixedColumns()));
            rows.add(row);
        });
        // Only some series have the columns of a variant.
        Set<String> head = new LinkedHashSet<>();
        rows.forEach(row -> head.addAll(row.keySet()));
        for (SweepFigure figure : measured) {
            head.add(figure.key());
            Iterator<Map<String, Object>> row = rows.iterator();
            tests.values().forEach(test -> row.next().putAll(columns(Map.of(figure.key(), test.get(figure)))));
        }
        return String.join(",", head) + "\n" + rows.stream().map(row -> head.stream().map(row::get)
                .map(SweepCsv::quoted).collect(Collectors.joining(",")) + "\n").collect(Collectors.joining());
    }

    private static Map<String, Object> columns(Object value) {
        return SweepJson.MAPPER.convertValue(value, new TypeReference<Map<String, Object>>() { });
    }

    private static String quoted(Object value) {
        String text = value == null ? "" : value instanceof List<?> words ? words.stream().map(String::valueOf)
                .collect(Collectors.joining(" ")) : value.toString();
        return text.matches("[^\",\n]*") ? text : '"' + text.replace("\"", "\"\"") + '"';
    }
}
