package gcounter.maelstrom.check;

import java.util.Map;
import java.util.Optional;

/**
 * The number of operations by outcome, the final reads included.
 *
 * @param count     all operations
 * @param okCount   those that happened
 * @param failCount those that certainly did not happen
 * @param infoCount those in doubt, and those that were still open when the test ended
 * @param byF       the same for {@code add} and for {@code read}, where these have no further level
 */
public record StatsResult(Verdict valid, String reason, long count, long okCount, long failCount, long infoCount,
                          Map<String, StatsResult> byF) implements CheckResult {

    /** The type that the reason names: the first one of which no operation succeeded. */
    public Optional<String> failedType() {
        return failedType(byF);
    }

    static Optional<String> failedType(Map<String, StatsResult> byF) {
        return byF.keySet().stream().filter(type -> byF.get(type).okCount() == 0).findFirst();
    }

    /** The same figures, for a test that was interrupted. */
    public StatsResult withoutVerdict() {
        return new StatsResult(Verdict.UNKNOWN, null, count, okCount, failCount, infoCount, byF);
    }
}
