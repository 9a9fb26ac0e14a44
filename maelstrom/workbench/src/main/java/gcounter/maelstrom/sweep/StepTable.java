package gcounter.maelstrom.sweep;

import gcounter.lab.document.DataTable;
import gcounter.lab.document.text.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lays out the figures of a sweep, with a row for each series at each rate. Main thread.
 *
 * @param columns     the figures that some test measured
 * @param repetitions the largest number of tests of one series at one rate
 */
record StepTable(Grid grid, List<Curve> curves, List<SweepFigure> columns, int repetitions) {
    /** Returns the figures behind the latencies, which are costs per operation. */
    private Stream<SweepFigure> costs() {
        return columns.stream().filter(figure -> figure.compareTo(SweepFigure.P99) > 0);
    }

    List<String> head() {
        List<String> head =
                new ArrayList<>(List.of("variant", "#asked/s", "#achieved/s", "#p50 ms", "#p99 ms", "#p99 range"));
        costs().map(SweepFigure::figure).map(figure -> "#" + figure.withUnit(figure.heading()))
                .forEach(heading -> head.add(heading.replace("/op µs", " µs/op")));
        head.addAll(List.of("limit", "verdict", "remark"));
        return head;
    }

    /** Returns a row for each step, curve by curve. */
    List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        for (Curve curve : curves) {
            for (int i = 0; i < curve.steps().size(); i++) {
                RateStep step = curve.steps().get(i);
                List<String> row = new ArrayList<>(List.of(curve.label(), Numbers.format(step.rate()),
                        Numbers.format(step.achieved()), Numbers.format(step.p50()), Numbers.format(step.p99()),
                        range(step)));
                costs().forEach(figure -> row.add(Numbers.format(step.median(figure))));
                String knee = curve.isLowerBound() ? "knee or more" : "knee";
                row.addAll(List.of(step.limit(), step.verdict(), i == curve.knee() && !grid.hasOneRate() ? knee : ""));
                rows.add(row);
            }
        }
        return rows;
    }

    private String range(RateStep step) {
        return repetitions == 1 || !step.hasLatencies() ? ""
                : Numbers.format(step.p99Least()) + " – " + Numbers.format(step.p99Most());
    }

    /** Returns the table of figures, followed by the knees that a search found. */
    String text() {
        String knees = curves.stream().filter(curve -> curve.says() != null)
                .map(curve -> "\n" + curve.label() + " " + curve.says() + ".").collect(Collectors.joining());
        return new DataTable(head(), rows()).withoutEmptyColumns().text() + knees;
    }
}
