package gcounter.services.etcd;

import java.time.Duration;

/**
 * The deadline for one kind of call. It is short while etcd is fast, so that the client soon leaves a silent member. It
 * grows while etcd is slow, because a fixed deadline would cancel every call then. For the client's thread.
 */
final class Patience {
    private final long leastMillis;
    private final long mostMillis;
    private long millis;

    /** @param mostTimes how many times as long as the shortest deadline the longest one is */
    Patience(Duration least, int mostTimes) {
        leastMillis = least.toMillis();
        mostMillis = mostTimes * leastMillis;
        millis = leastMillis;
    }

    long millis() {
        return millis;
    }

    /** Takes the time after which a call was answered, or has reached its deadline. The next may take twice as long. */
    void sample(long tookMillis) {
        millis = Math.clamp(2 * tookMillis, leastMillis, mostMillis);
    }
}
