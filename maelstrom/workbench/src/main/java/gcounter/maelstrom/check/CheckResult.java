package gcounter.maelstrom.check;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The result of one check: a verdict and its reason. Each check has a record that adds its details. */
public interface CheckResult {
    /** The verdict. The results have it as true, false or "unknown". */
    @JsonProperty("valid?")
    Verdict valid();

    /** A sentence; null if the check passed. */
    String reason();

    /** A verdict and its reason, and nothing else. */
    record Plain(Verdict valid, String reason) implements CheckResult {
    }

    /** A result without details. */
    static CheckResult of(Verdict valid, String reason) {

        return new Plain(valid, reason);
    }

    /** Returns the worse of the two results, or this one if their verdicts are equal. */
    default CheckResult orWorse(CheckResult other) {
        return other.valid().compareTo(valid()) > 0 ? other : this;
    }
}
