package gcounter.lab.profile;

/** The kinds of flame graph. The constants are spelled as the values of {@code --profile}. */
public enum Profile {
    /**
     * CPU time, in samples. The profiler picks the best clock that the system offers. On Linux these are performance
     * events if the user may use them, and otherwise a timer that fires at most once per kernel tick (1 to 10 ms).
     * A shorter interval distorts the test: at 250 µs, a node took a third more CPU time.
     */
    cpu("event=cpu,interval=1ms"),
    /** Bytes allocated on the heap. Without {@code total}, a graph would show the number of samples. */
    alloc("alloc=64k,total"),
    /** Nanoseconds spent waiting for locks. */
    lock("lock=0,total");

    private final String options;

    Profile(String options) {
        this.options = options;
    }

    /** The file name of a node's flame graph. */
    public String file(String node) {
        return node + "-" + name() + ".html";
    }

    /** The options of async-profiler. */
    String options() {
        return options;
    }
}
