package gcounter.maelstrom.sweep;

import gcounter.lab.program.Conditions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the tests of an earlier run of a sweep that still count. A test runs again if its program, JDK or environment
 * has changed. Main thread.
 */
final class EarlierTests {
    private final SweepDirectory store;
    private final Map<Series, Conditions> conditions = new HashMap<>();
    private final Set<String> changes = new TreeSet<>();
    private int outdated;
    private int unknown;

    EarlierTests(SweepDirectory store) {
        this.store = store;
    }

    /** Returns the figures of a test, or null if it has to run. */
    TestFigures find(Point point) throws IOException, InterruptedException {
        TestFigures test = store.figures(point);
        return test == null || isOutdated(point, test) ? null : test;
    }

    /**
     * Returns all tests of a grid that still count, including rounds that a budget added.
     *
     * @param together whether one outdated test outdates all, because only tests that ran in turn can be compared
     */
    Map<Point, TestFigures> findAll(Grid grid, boolean together) throws IOException, InterruptedException {
        Map<Point, TestFigures> found = new TreeMap<>(Comparator.comparingInt(Point::place));
        for (double rate : grid.rates()) {
            for (Series series : grid.series()) {
                read(grid, series, rate, found);
            }
        }
        List<Point> changed = new ArrayList<>();
        for (Map.Entry<Point, TestFigures> test : found.entrySet()) {
            if (isOutdated(test.getKey(), test.getValue())) {
                changed.add(test.getKey());
            }
        }
        for (Point point : together && !changed.isEmpty() ? List.copyOf(found.keySet()) : changed) {
            store.forget(point);
            found.remove(point);
            outdated++;
        }
        return found;
    }

    private void read(Grid grid, Series series, double rate, Map<Point, TestFigures> found) throws IOException {
        for (int round = 0; ; round++) {
            Point point = grid.point(series, rate, round);
            TestFigures test = store.figures(point);
            if (test != null) {
                found.put(point, test);
            } else if (round >= grid.repetitions()) {
                return;
            }
        }
    }

    private boolean isOutdated(Point point, TestFigures test) throws InterruptedException {
        Conditions then = new Conditions(test.results().conditions());
        if (then.all().isEmpty()) {
            unknown++;
            return false;
        }
        Set<String> different = now(point.series()).withoutDescriptions().differences(then.withoutDescriptions());
        changes.addAll(different);
        return !different.isEmpty();
    }

    private Conditions now(Series series) throws InterruptedException {
        Conditions now = conditions.get(series);
        if (now == null) {
            now = Conditions.of(series.bin(), series.variant().jvm(), System.getenv());
            conditions.put(series, now);
        }
        return now;
    }

    /** Returns a remark on outdated tests and on tests without recorded conditions, or an empty string. */
    String remark() {
        return (outdated == 0 ? "" : outdated + (outdated == 1 ? " test runs" : " tests run")
                + " again, because this has changed since: " + String.join(", ", changes) + ".")
                + (unknown == 0 ? "" : (outdated == 0 ? "" : " ") + unknown
                        + " of them did not record what they were measured with; --again runs all tests anew.");
    }
}
