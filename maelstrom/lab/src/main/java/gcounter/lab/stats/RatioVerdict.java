package gcounter.lab.stats;

/** The judgement of a comparison. */
public enum RatioVerdict {
    BETTER, EQUAL, WORSE, UNDECIDED,
    // Against a threshold, the test is for a slowdown, and not for equality.
    FASTER, SLOWER, NOT_SLOWER;

    /** @param gain the direction of a ratio for which above 1 is better */
    public static RatioVerdict of(Ratio.Direction gain) {
        return switch (gain) {
            case MORE -> BETTER;
            case LESS -> WORSE;
            case EQUAL -> EQUAL;
            case UNDECIDED -> UNDECIDED;
        };
    }

    public boolean isWin() {
        return this == BETTER || this == FASTER;
    }

    public boolean isLoss() {
        return this == WORSE || this == SLOWER;
    }
}
