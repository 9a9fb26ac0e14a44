package gcounter.lab.comparison;

import gcounter.lab.stats.RatioVerdict;
import java.util.List;
import java.util.stream.Stream;

/** The verdict on a set of comparisons, with its exit statuses. */
public enum OverallVerdict {
    NOT_SLOWER(0, 0),
    SLOWER(1, 1),
    UNDECIDED(2, Answer.CANT_TELL);

    private final int status;
    private final int bisectStatus;

    OverallVerdict(int status, int bisectStatus) {
        this.status = status;
        this.bisectStatus = bisectStatus;
    }

    /** One slowdown decides. Otherwise each comparison has to rule one out, and there has to be at least one. */
    public static OverallVerdict of(Stream<Comparison> comparisons) {
        List<RatioVerdict> verdicts = comparisons.map(Comparison::againstThreshold).toList();
        if (verdicts.contains(RatioVerdict.SLOWER)) {
            return SLOWER;
        }
        return verdicts.isEmpty() || verdicts.contains(RatioVerdict.UNDECIDED) ? UNDECIDED : NOT_SLOWER;
    }

    public int status() {
        return status;
    }

    /** Returns the status that {@code git bisect run} expects. */
    public int bisectStatus() {
        return bisectStatus;
    }
}
