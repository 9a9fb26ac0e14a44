package gcounter.lab.comparison;

import java.util.ArrayList;
import java.util.List;

/**
 * An experiment's answer for one variant: its comparisons with its reference. Immutable.
 *
 * @param context  sets the answer apart from others about the same variant, such as "At 100/s: "; may be empty
 * @param decisive the figure that ends the rounds, and that {@code --bisect} judges
 * @param cold     the CPU time of cold nodes; not measured in every experiment
 * @param cpu      the microseconds of CPU time per operation that a profile divides among functions; likewise
 */
public record Answer(String context, Comparison decisive, Comparison cold, Comparison cpu) {
    /** The exit status with which {@code git bisect run} skips a commit. */
    public static final int CANT_TELL = 125;

    public String variant() {
        return decisive.variant().name();
    }

    public String reference() {
        return decisive.reference().name();
    }

    /** Returns a sentence for each phase. The decisive one comes last. */
    public List<String> sentences() {
        List<Comparison> stated = new ArrayList<>();
        if (cold.isMeasured()) {
            stated.add(cold);
        }
        if (cpu.isMeasured() && cpu.phase() == Phase.WARM) {
            stated.add(cpu);
        }
        stated.add(decisive);
        return stated.stream().map(comparison -> context + comparison.sentence()).distinct().toList();
    }

    public boolean showsDifference() {
        return decisive.verdict().isWin() || decisive.verdict().isLoss();
    }

    /** Returns the same answer, judged by another standard. */
    public Answer judgedBy(Standard standard) {
        return new Answer(context, decisive.judgedBy(standard), cold.judgedBy(standard), cpu.judgedBy(standard));
    }
}
