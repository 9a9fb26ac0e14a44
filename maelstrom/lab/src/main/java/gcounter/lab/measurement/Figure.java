package gcounter.lab.measurement;

import gcounter.lab.stats.ForkValues;
import java.util.Optional;

/**
 * A measured number, with a value for each fork or test. Immutable.
 *
 * @param unit  as JMH spells it
 * @param score the value over all forks: JMH's own for a foreign benchmark, and otherwise their mean
 * @param error likewise: the one in the file, or else half of the mean's 95 % interval; may be NaN
 */
public record Figure(String unit, ForkValues forks, double score, double error) {
    /** A figure that was not measured. */
    public static final Figure NONE = new Figure("", new ForkValues());

    public Figure(String unit, ForkValues forks) {
        this(unit, forks, forks.mean(), forks.error());
    }

    public Figure with(ForkValues others) {
        return new Figure(unit, others, score, error);
    }

    public boolean isMeasured() {
        return forks.forks() > 0;
    }

    /** Converts the figure to another unit. Empty if that is not possible. */
    public Optional<Figure> in(String otherUnit) {
        if (unit.equals(otherUnit)) {
            return Optional.of(this);
        }
        return Unit.conversion(unit, otherUnit).map(conversion -> new Figure(otherUnit, forks.map(conversion),
                conversion.applyAsDouble(score), conversion.applyAsDouble(error)));
    }

    /** Returns the unit for people. */
    public String unitText() {
        return unitText(unit);
    }

    public static String unitText(String unit) {
        return unit.replaceAll("\\bus\\b", "µs");
    }
}
