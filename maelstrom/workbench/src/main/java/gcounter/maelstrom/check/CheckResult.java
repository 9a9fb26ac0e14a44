package gcounter.maelstrom.check;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The result of one check: a verdict, its reason, and details.
 *
 * @param reason  a sentence; may be null if the check passed
 * @param details its part of the results, without {@code valid?}
 */
public record CheckResult(Verdict valid, String reason, Map<String, Object> details) {
    public static CheckResult valid(Map<String, Object> details) {
        return new CheckResult(Verdict.VALID, null, details);
    }

    /** Returns the worse of the two results, or this one if their verdicts are equal. */
    public CheckResult orWorse(CheckResult other) {
        return other.valid.compareTo(valid) > 0 ? other : this;
    }

    /** The results as they are printed and stored. */
    public Map<String, Object> results() {
        Map<String, Object> results = new LinkedHashMap<>();
        results.put("valid?", valid.label());
        if (valid != Verdict.VALID && reason != null) {
            results.put("reason", reason);
        }
        results.putAll(details);
        return results;
    }
}
