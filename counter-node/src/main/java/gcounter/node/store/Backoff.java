package gcounter.node.store;

/**
 * The failures of a loop that retries, such as a CAS, a read and the CAS again. A few failures are normal, because
 * seq-kv answers from old states. After those, the pause before each round doubles. Immutable; times are nanoseconds.
 *
 * @param failures how many calls have failed since the loop last changed the store
 * @param since    when the first of them failed
 */
record Backoff(int failures, long since) {
    private static final int NORMAL_FAILURES = 8;
    private static final long FIRST_PAUSE = 8_000_000;
    /** The longest pause is about half a second. */
    private static final int MAX_DOUBLINGS = 6;

    /** @param before null for a loop's first failure */
    static Backoff afterFailure(Backoff before, long now) {
        if (before == null) {
            return new Backoff(1, now);
        }
        return new Backoff(before.failures + 1, before.since);
    }

    boolean isStuck() {
        return failures > NORMAL_FAILURES;
    }

    long pause() {
        if (!isStuck()) {
            return 0;
        }
        int doublings = Math.min(failures - NORMAL_FAILURES - 1, MAX_DOUBLINGS);
        return FIRST_PAUSE << doublings;
    }
}
