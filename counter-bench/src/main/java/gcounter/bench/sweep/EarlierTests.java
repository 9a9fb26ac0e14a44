package gcounter.bench.sweep;

import gcounter.maelstrom.program.Conditions;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The tests that a sweep finds in its directory. One that was measured with another program, on another JDK or with
 * another environment doesn't count, and runs again. Main thread.
 */
final class EarlierTests {
    private final SweepDirectory store;
    private final Map<Setup, Conditions> conditions = new HashMap<>();
    private final Set<String> changes = new TreeSet<>();
    private int outdated;
    private int unknown;

    EarlierTests(SweepDirectory store) {
        this.store = store;
    }

    /** What came of a test; null when it has to run. */
    Outcome outcome(Point point) throws Sweep.Stopped, InterruptedException {
        Outcome outcome = store.outcome(point);
        if (outcome == null) {
            return null;
        }
        Conditions then = store.conditions(point);
        if (then.all().isEmpty()) {
            unknown++;
            return outcome;
        }
        Set<String> different = now(point.setup()).differences(then);
        changes.addAll(different);
        outdated += different.isEmpty() ? 0 : 1;
        return different.isEmpty() ? outcome : null;
    }

    private Conditions now(Setup setup) throws InterruptedException {
        Conditions now = conditions.get(setup);
        if (now == null) {
            now = Conditions.of(setup.bin(), setup.variant().jvm().environment(setup.bin()));
            conditions.put(setup, now);
        }
        return now;
    }

    /** What people should know about them, in sentences; empty when there is nothing. */
    String remark() {
        return (outdated == 0 ? "" : outdated + (outdated == 1 ? " test runs" : " tests run")
                + " again, because this has changed since: " + String.join(", ", changes) + ".")
                + (unknown == 0 ? "" : (outdated == 0 ? "" : " ") + unknown
                        + " of them did not record what they were measured with; --again runs all tests anew.");
    }
}
