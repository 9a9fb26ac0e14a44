package gcounter.maelstrom.check;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/** The verdict of a check or a test. A later constant prevails over an earlier one, as in Jepsen. */
public enum Verdict {
    VALID("Valid", "valid"),
    UNKNOWN("Can't tell", "no verdict"),
    INVALID("Not valid", "not valid");

    private final String headline;
    private final String remark;

    Verdict(String headline, String remark) {
        this.headline = headline;
        this.remark = remark;
    }

    public Verdict and(Verdict other) {
        return compareTo(other) >= 0 ? this : other;
    }

    static Verdict of(boolean valid) {
        return valid ? VALID : INVALID;
    }

    /** Parses the value of {@code valid?}. Anything but true and false is unknown. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Verdict ofLabel(Object label) {
        return switch (label.toString()) {
            case "true" -> VALID;
            case "false" -> INVALID;
            default -> UNKNOWN;
        };
    }

    /** The value of {@code valid?} in the results: true, false or "unknown". */
    @JsonValue
    public Object label() {
        return switch (this) {
            case VALID -> true;
            case INVALID -> false;
            case UNKNOWN -> "unknown";
        };
    }

    /** The workbench's exit status, which is the same as Maelstrom's. */
    public int exitStatus() {
        return switch (this) {
            case VALID -> 0;
            case INVALID -> 1;
            case UNKNOWN -> 2;
        };
    }

    /** The last line of Maelstrom's output for this verdict, which scripts look for. Empty if unknown. */
    public String inMaelstrom() {
        return switch (this) {
            case VALID -> "Everything looks good! ヽ(‘ー`)ノ";
            case INVALID -> "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻";
            case UNKNOWN -> "";
        };
    }

    /** The verdict in lower case, for tables. */
    public String remark() {
        return remark;
    }

    /** The verdict in a sentence, given its reason. */
    public String sentence(String reason) {
        return headline + ": " + reason;
    }

    /** The verdict as a heading. */
    public String headline() {
        return headline;
    }
}
