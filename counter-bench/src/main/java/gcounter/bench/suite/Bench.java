package gcounter.bench.suite;

/** The name that the main class of the benchmarks had up to the release 20e1b48. */
public final class Bench {
    private Bench() {
    }

    public static void main(String[] args) {
        gcounter.bench.cli.Bench.main(args);
    }
}
