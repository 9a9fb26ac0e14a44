package gcounter.maelstrom.check;

/**
 * The result of the check that {@code --availability} asks for.
 *
 * @param okFraction the fraction of operations that succeeded, in single precision as in Maelstrom
 */
public record AvailabilityResult(Verdict valid, String reason, float okFraction) implements CheckResult {

    /** The same figure, for a test that was interrupted. */
    public AvailabilityResult withoutVerdict() {
        return new AvailabilityResult(Verdict.UNKNOWN, null, okFraction);
    }
}
