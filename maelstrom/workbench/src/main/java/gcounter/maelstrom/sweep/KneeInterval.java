package gcounter.maelstrom.sweep;

import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.results.RateResult.Limit;
import gcounter.services.shell.Launcher;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a search for the knee: an interval that covers every rate at which repeated tests disagree. Immutable.
 *
 * @param steps   in rising order of their rates
 * @param mostP99 how long 99 % of the operations may take, in milliseconds
 */
record KneeInterval(List<RateStep> steps, double mostP99) {
    private static final String FURTHER =
            "To load a node alone, use " + Launcher.BENCH.command("run", "FloodBenchmark");
    private static final Map<Limit, String> REASONS = Map.of(
            Limit.WORKBENCH, "the workbench gave out before the nodes did",
            Limit.MACHINE, "the machine had no processor to spare",
            Limit.CONCURRENCY, "all clients were waiting for answers");

    /** The highest rate up to which every test was carried, or NaN. */
    double low() {
        double low = Double.NaN;
        for (RateStep step : steps) {
            if (!failures(step).isEmpty()) {
                break;
            }
            low = step.rate();
        }
        return low;
    }

    /** The lowest rate from which on no test was carried, or NaN. */
    double high() {
        double high = Double.NaN;
        for (int i = steps.size() - 1; i >= 0 && isNeverCarried(steps.get(i)); i--) {
            high = steps.get(i).rate();
        }
        return high;
    }

    /** The highest rate up to the knee at which every test was carried, or NaN. A lower rate may have failed once. */
    double proven() {
        return steps.subList(0, Knee.of(steps, mostP99) + 1).stream().filter(step -> failures(step).isEmpty())
                .mapToDouble(RateStep::rate).max().orElse(Double.NaN);
    }

    private boolean isNeverCarried(RateStep step) {
        return failures(step).size() == step.tests().size();
    }

    private List<TestFigures> failures(RateStep step) {
        return step.tests().stream()
                .filter(test -> !Knee.carried(new RateStep(step.rate(), List.of(test)), mostP99)).toList();
    }

    /** The limit of the tests that failed between the proven rate and the upper end, unless it was the nodes. */
    private Optional<Limit> outsideLimit() {
        double begin = Double.isNaN(proven()) ? 0 : proven();
        double end = Double.isNaN(high()) ? Double.POSITIVE_INFINITY : high();
        List<TestFigures> failed = steps.stream().filter(step -> step.rate() > begin && step.rate() <= end)
                .flatMap(step -> failures(step).stream()).toList();
        return Knee.outsideLimit(failed);
    }

    /** Returns the result in words, without the subject and the last full stop. */
    String sentence() {
        String bound = " operations/s at p99 ≤ " + Numbers.format(mostP99) + " ms";
        Optional<Limit> limit = outsideLimit();
        if (Double.isNaN(proven())) {
            return noRateCarried() + bound + limit.map(other -> ", but " + REASONS.get(other)).orElse("");
        }
        String atLeast = "carries at least " + Numbers.format(proven()) + bound;
        if (limit.isPresent()) {
            return atLeast + ". Beyond that, " + REASONS.get(limit.get()) + ". " + advice(limit.get());
        }
        boolean hasBothEnds = !Double.isNaN(low()) && !Double.isNaN(high());
        return hasBothEnds ? "carries " + range() + bound : atLeast;
    }

    private String noRateCarried() {
        return Double.isNaN(high()) ? "only sometimes carries " + Numbers.format(steps.getFirst().rate())
                : "carries less than " + Numbers.format(high());
    }

    private static String advice(Limit limit) {
        return limit == Limit.CONCURRENCY ? "A higher --concurrency shows whether the nodes carry more" : FURTHER;
    }

    /** The middle and the half width, rounded so that they cover both ends. */
    private String range() {
        double digit = Math.pow(10, Math.floor(Math.log10((high() - low()) / 2)));
        double middle = Math.round((low() + high()) / 2 / digit) * digit;
        double half = Math.max(middle - low(), high() - middle);
        return Numbers.format(middle) + " ± " + Numbers.format(Math.ceil(half / digit) * digit);
    }
}
