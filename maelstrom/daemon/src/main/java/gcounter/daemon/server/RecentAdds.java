package gcounter.daemon.server;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Counts the adds that have succeeded in the last five seconds, and the requests that have timed out. Flusher.
 *
 * <p>The node is not ready in two cases:
 *
 * <ul>
 * <li>At least three requests have timed out, and no add has succeeded.
 * <li>In four of the five seconds, more requests have timed out than adds have succeeded.
 * </ul>
 */
final class RecentAdds {
    static final int SECONDS = 5;
    /** Fewer time-outs say nothing about the next add. */
    private static final int SIGNIFICANT = 3;
    /** One second may be missing, because the current one may only just have begun. */
    private static final int LASTING_SECONDS = SECONDS - 1;

    private final long[] successes = new long[SECONDS];
    private final long[] timeOuts = new long[SECONDS];
    private int second;

    void onSuccess() {
        successes[second]++;
    }

    void onTimeOut() {
        timeOuts[second]++;
    }

    /** Forgets the oldest second. */
    void tick() {
        second = (second + 1) % SECONDS;
        successes[second] = 0;
        timeOuts[second] = 0;
    }

    /**
     * Says that adds time out; null if they don't. One client's burst expires within a second or two, so it counts only
     * if no add succeeds meanwhile.
     */
    String problem() {
        long succeeded = Arrays.stream(successes).sum();
        long timedOut = Arrays.stream(timeOuts).sum();
        long badSeconds = IntStream.range(0, SECONDS).filter(each -> timeOuts[each] > successes[each]).count();
        if (timedOut < SIGNIFICANT || (succeeded > 0 && badSeconds < LASTING_SECONDS)) {
            return null;
        }
        return "in the last " + SECONDS + " s, " + timedOut + " requests have timed out and " + succeeded
                + " adds have succeeded; check whether the store is slow, or the node has too much load";
    }
}
