package gcounter.maelstrom.sweep;

import com.google.common.base.Joiner;
import gcounter.lab.document.text.Spreadsheet;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvSchema;
import tools.jackson.dataformat.csv.CsvWriteFeature;

/**
 * Renders {@code sweep.csv}. Main thread.
 *
 * @param measured the figures that some test measured
 */
record SweepCsv(Map<Point, TestFigures> tests, List<SweepFigure> measured) {
    /** Every line ends with these, even if no test measured them. */
    private static final List<SweepFigure> LAST =
            List.of(SweepFigure.WARM_THROUGHPUT, SweepFigure.ADD_P50, SweepFigure.ADD_P99);
    private static final ObjectWriter CSV = new CsvMapper().writer()
            .with(CsvWriteFeature.STRICT_CHECK_FOR_QUOTING)
            .with(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN);

    /** Returns a line for each test, in the order in which they ran. */
    String text() {
        List<Map<String, Object>> rows = new ArrayList<>();
        tests.forEach((point, figures) -> {
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("series", point.label());
            row.putAll(columns(point.series()));
            row.put("repetition", point.repetition());
            row.put("asked", new BigDecimal(Point.figure(point.rate())));
            row.putAll(columns(figures.fixedColumns()));
            rows.add(row);
        });
        // Only some series have the columns of a variant.
        Set<String> head = new LinkedHashSet<>();
        rows.forEach(row -> head.addAll(row.keySet()));
        for (SweepFigure figure : figures()) {
            head.add(figure.key());
            fill(rows, figure);
        }
        rows.forEach(row -> row.replaceAll((column, value) -> cell(value)));
        CsvSchema schema = CsvSchema.builder().addColumns(head, CsvSchema.ColumnType.STRING).build().withHeader();
        return CSV.with(schema).writeValueAsString(rows);
    }

    /** The details come first, because scripts may rely on the positions of the CPU times. */
    private List<SweepFigure> figures() {
        Stream<SweepFigure> others = Stream.of(SweepFigure.Table.DETAILS, SweepFigure.Table.MAIN)
                .flatMap(table -> measured.stream().filter(figure -> figure.table() == table));
        return Stream.concat(others.filter(figure -> !LAST.contains(figure)), LAST.stream()).toList();
    }

    private void fill(List<Map<String, Object>> rows, SweepFigure figure) {
        Iterator<Map<String, Object>> row = rows.iterator();
        tests.values().forEach(test -> row.next().putAll(columns(Map.of(figure.key(), test.get(figure)))));
    }

    private static Map<String, Object> columns(Object value) {
        return SweepJson.MAPPER.convertValue(value, new TypeReference<Map<String, Object>>() { });
    }

    private static Object cell(Object value) {
        return switch (value) {
            case List<?> words -> cell(Joiner.on(' ').join(words));
            case String text -> Spreadsheet.text(text);
            case null, default -> value;
        };
    }
}
