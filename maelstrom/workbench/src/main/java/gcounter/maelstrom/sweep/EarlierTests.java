package gcounter.maelstrom.sweep;

import gcounter.lab.program.Conditions;
import gcounter.lab.run.ExperimentException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the finished tests of a sweep that is resumed. It refuses a test whose JDK or processors have changed,
 * because that can't be pooled with new ones. Main thread.
 */
final class EarlierTests {
    private final Grid grid;
    private final SweepDirectory store;
    private final Map<Series, Conditions> conditions = new HashMap<>();

    EarlierTests(Grid grid, SweepDirectory store) {
        this.grid = grid;
        this.store = store;
    }

    /** Returns the figures of a test, or null if it has to run. */
    TestFigures find(Point point) throws ExperimentException, InterruptedException {
        TestFigures test = store.figures(point);
        if (test != null && test.hasConditions()) {
            Conditions then = new Conditions(test.results().conditions()).withoutDescriptions();
            requireNone(then.contrast("the stored tests of " + point.label(), now(point.series()), "new ones"));
        }
        return test;
    }

    /** Returns all finished tests, including rounds that a budget added. */
    Map<Point, TestFigures> findAll() throws ExperimentException, InterruptedException {
        Map<Point, TestFigures> found = new TreeMap<>(Comparator.comparingInt(Point::place));
        for (double rate : grid.rates()) {
            for (Series series : grid.series()) {
                read(series, rate, found);
            }
        }
        return found;
    }

    private void read(Series series, double rate, Map<Point, TestFigures> found)
            throws ExperimentException, InterruptedException {
        for (int round = 0; ; round++) {
            Point point = grid.point(series, rate, round);
            TestFigures test = find(point);
            if (test != null) {
                found.put(point, test);
            } else if (round >= grid.repetitions()) {
                return;
            }
        }
    }

    /** @param changes a sentence for each reason why the stored tests can't be pooled with new ones */
    void requireNone(List<String> changes) throws ExperimentException {
        if (!changes.isEmpty()) {
            throw new ExperimentException("The sweep in '" + store.directory() + "' can't go on, because its tests "
                    + "measured something else. " + String.join(" ", changes)
                    + " Go back to that state, or start a new sweep without --resume.");
        }
    }

    private Conditions now(Series series) throws InterruptedException {
        Conditions now = conditions.get(series);
        if (now == null) {
            now = grid.conditions(series).withoutDescriptions();
            conditions.put(series, now);
        }
        return now;
    }
}
