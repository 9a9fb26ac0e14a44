package gcounter.bench.results;

import gcounter.bench.stats.ForkValues;
import java.util.Optional;

/**
 * One measured quantity of a benchmark. Immutable.
 *
 * @param unit  as JMH spells it
 * @param score the value over all forks: JMH's own for a foreign benchmark, and otherwise their mean
 */
public record Figure(String unit, ForkValues forks, double score) {
    public Figure(String unit, ForkValues forks) {
        this(unit, forks, forks.mean());
    }

    /** Converts the figure to another unit. Empty if that is not possible. */
    public Optional<Figure> in(String otherUnit) {
        if (unit.equals(otherUnit)) {
            return Optional.of(this);
        }
        return Unit.conversion(unit, otherUnit)
                .map(conversion -> new Figure(otherUnit, forks.map(conversion), conversion.applyAsDouble(score)));
    }

    /** Returns the unit for people. */
    public String unitText() {
        return unitText(unit);
    }

    public static String unitText(String unit) {
        return unit.replaceAll("\\bus\\b", "µs");
    }
}
