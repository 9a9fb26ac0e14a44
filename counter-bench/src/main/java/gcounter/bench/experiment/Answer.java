package gcounter.bench.experiment;

import gcounter.bench.stats.Ratio;
import java.util.List;
import java.util.stream.Stream;

/**
 * An experiment's answer for one variant: how it differs from its reference. Immutable.
 *
 * @param context  sets the answer apart from others about the same variant, such as "At 100/s: "; may be empty
 * @param decisive the figure that ends the rounds, and that {@code --bisect} judges
 * @param cold     the CPU time of cold nodes; not measured in every experiment
 * @param cpu      the microseconds of CPU time per operation that a profile divides among functions; likewise
 */
public record Answer(String context, String variant, String reference, Difference decisive, Difference cold,
        Difference cpu) {
    /** The exit status with which {@code git bisect run} skips a commit. */
    public static final int CANT_TELL = 125;

    static final int NOT_SLOWER = 0;
    static final int SLOWER = 1;

    /** Returns a sentence for each phase. The decisive one comes last. */
    public List<String> sentences() {
        Stream<Difference> phases = Stream.of(cold, cpu)
                .filter(each -> each.isMeasured() && (each.equals(cold) || each.phase() == Phase.WARM));
        return Stream.concat(phases, Stream.of(decisive)).distinct().map(each -> context
                + Conclusion.of(each.ratio()).sentence(variant, reference, each.quantity(), each.phase())).toList();
    }

    boolean showsDifference() {
        Conclusion.Kind kind = Conclusion.of(decisive.ratio()).kind();
        return kind == Conclusion.Kind.MORE || kind == Conclusion.Kind.LESS;
    }

    /** A variant is not slower if its interval rules out a slowdown beyond the margin, however wide it is. */
    int bisectStatus() {
        Ratio ratio = decisive.ratio();
        boolean moreIsBetter = decisive.quantity().moreIsBetter();
        if (Conclusion.of(ratio).kind() == (moreIsBetter ? Conclusion.Kind.LESS : Conclusion.Kind.MORE)) {
            return SLOWER;
        }
        double worstSlowdown = moreIsBetter ? 1 / ratio.low() : ratio.high();
        return worstSlowdown <= 1 + Conclusion.MARGIN ? NOT_SLOWER : CANT_TELL;
    }
}
