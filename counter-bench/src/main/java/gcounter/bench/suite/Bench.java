package gcounter.bench.suite;

/** Forwards to the main class of the benchmarks, which had this name up to version 1.0.0. */
public final class Bench {
    private Bench() {
    }

    public static void main(String[] args) {
        gcounter.bench.cli.Bench.main(args);
    }
}
