package gcounter.maelstrom.sweep;

import com.fasterxml.jackson.core.type.TypeReference;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Renders {@code sweep.csv}. Main thread.
 *
 * @param measured the figures that some test measured
 */
record SweepCsv(Map<Point, TestFigures> tests, List<SweepFigure> measured) {
    private static final String ADD_P50 = "add-p50";
    private static final String ADD_P99 = "add-p99";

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
            fill(rows, figure.key(), test -> test.get(figure));
        }
        head.addAll(List.of(ADD_P50, ADD_P99));
        fill(rows, ADD_P50, test -> test.adds().p50());
        fill(rows, ADD_P99, test -> test.adds().p99());
        return String.join(",", head) + "\n" + rows.stream().map(row -> head.stream().map(row::get)
                .map(SweepCsv::quoted).collect(Collectors.joining(",")) + "\n").collect(Collectors.joining());
    }

    private void fill(List<Map<String, Object>> rows, String column, ToDoubleFunction<TestFigures> figure) {
        Iterator<Map<String, Object>> row = rows.iterator();
        tests.values().forEach(test -> row.next().putAll(columns(Map.of(column, figure.applyAsDouble(test)))));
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
