package gcounter.lab.report;

import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.OverallVerdict;
import java.util.List;

/**
 * The form of a report's answer. {@link TerminalOutput}, {@link PageOutput} and {@link MarkdownOutput} each have a
 * switch that lists what a layout shows, from top to bottom. These parts differ:
 *
 * <ul>
 * <li>A <em>sentence</em> gives one main figure: "new against old: speed 0.83× (0.82 to 0.84), worse". Each output has
 *     its own limit on their number.
 * <li>The <em>tally</em> counts the verdicts: "1 worse, 2 better, 0 equal, 0 can't tell."
 * <li>A gate's <em>headline</em> names the finding that decides the exit status, or else the largest change.
 * </ul>
 */
enum Layout {
    /** There is no threshold, and the sentences are the answer. A report without findings has none. */
    SENTENCES,
    /** There is no threshold, and the findings have no sentences, usually because they would be too many. */
    TALLY,
    /** There is a threshold, and the gate passes. */
    PASSED,
    /** There is a threshold, and the gate finds a slowdown or can't tell. */
    NOT_PASSED;

    static Layout of(Findings findings, List<String> sentences) {
        if (findings.gate().hasThreshold()) {
            return findings.outcome() == OverallVerdict.NOT_SLOWER ? PASSED : NOT_PASSED;
        }
        return sentences.isEmpty() && !findings.all().isEmpty() ? TALLY : SENTENCES;
    }

    /** Returns whether the report has a threshold. */
    boolean isGate() {
        return this == PASSED || this == NOT_PASSED;
    }
}
