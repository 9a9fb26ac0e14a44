package gcounter.maelstrom.check;

import java.util.Map;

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

    /** The same figures, for a test that was interrupted. */
    public StatsResult withoutVerdict() {
        return new StatsResult(Verdict.UNKNOWN, null, count, okCount, failCount, infoCount, byF);
    }
}
