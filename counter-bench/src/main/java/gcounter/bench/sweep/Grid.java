package gcounter.bench.sweep;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a sweep is to try: every setup at every rate, so many times; or every setup at rates that a search for its knee
 * asks for. Immutable.
 *
 * @param rates       in rising order; of a search the first one alone
 * @param repetitions of a search, how often the rates next to the knee are tried
 * @param mostP99     how long 99 % of the operations may take for a search, in milliseconds; NaN for no search
 * @param flags       of every test
 */
public record Grid(List<Setup> setups, List<Double> rates, int repetitions, double mostP99, List<String> flags) {
    boolean isSearch() {
        return !Double.isNaN(mostP99);
    }

    /** Whether there is one rate for all, so that setups differ in figures and not in curves. */
    boolean hasOneRate() {
        return rates.size() == 1 && !isSearch();
    }

    /**
     * The tests in the order in which they run, of a search the first ones: all setups in turn, and a repetition is a
     * whole round, so that a bad minute strikes all.
     */
    public List<Point> points() {
        return IntStream.rangeClosed(1, repetitions).mapToObj(this::round).flatMap(List::stream).toList();
    }

    /**
     * The tests of one round.
     *
     * @param repetition from 1 on; also beyond the last
     */
    List<Point> round(int repetition) {
        int before = (repetition - 1) * rates.size() * setups.size();
        List<Point> points = new ArrayList<>();
        for (double rate : rates) {
            for (Setup setup : setups) {
                points.add(new Point(before + points.size(), setup, setup.label(setups), rate, repetition));
            }
        }
        return points;
    }

    /** For programs; two grids with the same are the same. */
    Map<String, Object> results() {
        Map<String, Object> results = new LinkedHashMap<>();
        results.put("series", setups.stream().collect(Collectors.toMap(setup -> setup.label(setups),
                Function.identity(), (one, other) -> one, LinkedHashMap::new)));
        results.put("rates", rates);
        results.put("repetitions", repetitions);
        if (isSearch()) {
            results.put("find-knee", mostP99);
        }
        results.put("flags", flags);
        return results;
    }
}
