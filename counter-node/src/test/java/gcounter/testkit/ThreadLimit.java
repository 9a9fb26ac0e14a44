package gcounter.testkit;

/** Imitates a limit on processes for the calling thread alone, so tests beside it are not affected. Any thread. */
public final class ThreadLimit {
    /** The constructor of a thread copies this variable, and gets the error that the JVM throws at such a limit. */
    private static final ThreadLocal<Boolean> REACHED = new InheritableThreadLocal<>() {
        @Override
        protected Boolean childValue(Boolean parent) {
            throw new OutOfMemoryError("unable to create native thread");
        }
    };

    private ThreadLimit() {
    }

    /** Runs a task that can't make a thread, and fails if the task passes that error on. */
    public static void reachedDuring(Runnable task) {
        REACHED.set(true);
        try {
            task.run();
        } catch (OutOfMemoryError e) {
            throw new AssertionError("The task needs a new thread", e); // JUnit would end the whole run
        } finally {
            REACHED.remove();
        }
    }
}
