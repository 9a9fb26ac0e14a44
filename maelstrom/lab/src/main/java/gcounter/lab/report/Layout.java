package gcounter.lab.report;

import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.OverallVerdict;

/**
 * The form of a report's answer. Without a threshold, the sentences are the answer. With one, the report is on a gate,
 * and the answer is a table and a <em>tally</em>, which counts the verdicts. A gate also has a <em>headline</em>. It
 * names the finding that decides the exit status, or the largest change if the gate passes and there is one.
 *
 * <p>Each main figure has a sentence, whatever its verdict: a benchmark's score, or a node's cost while cold or warm.
 * With more than 20 of them, {@link ComparisonReport#of} writes no sentences at all. So 60 benchmarks get
 * {@link #TALLY}, or {@link #PASSED_WITH_FEW} if they pass a gate.
 *
 * <table class="striped">
 * <caption>What each layout shows, from top to bottom</caption>
 * <tr><th>layout                      <th>{@link TerminalOutput}      <th>{@link PageOutput}
 *                                     <th>{@link MarkdownOutput}
 * <tr><td>{@link #FEW_SENTENCES}      <td>other figures, sentences    <td>sentences, plot
 *                                     <td>sentences, table
 * <tr><td>{@link #SOME_SENTENCES}     <td>other figures, sentences    <td>plot, sentences
 *                                     <td>sentences, table
 * <tr><td>{@link #MANY_SENTENCES}     <td>other figures, sentences    <td>plot, sentences
 *                                     <td>table
 * <tr><td>{@link #TALLY}              <td>table, tally                <td>tally, plot
 *                                     <td>tally, table
 * <tr><td>{@link #PASSED_WITH_FEW}    <td>table, sentences, tally     <td>headline, tally, sentences, plot
 *                                     <td>verdict, tally, headline, sentences, table
 * <tr><td>{@link #PASSED_WITH_SOME}   <td>table, tally                <td>headline, tally, plot
 *                                     <td>verdict, tally, headline, sentences, table
 * <tr><td>{@link #PASSED_WITH_MANY}   <td>table, tally                <td>headline, tally, plot
 *                                     <td>verdict, tally, headline, table
 * <tr><td>{@link #NOT_PASSED}         <td>table, headline, tally      <td>headline, tally, plot
 *                                     <td>verdict, tally, headline, table
 * </table>
 *
 * <p>"Other figures" is the table without the figures that have a sentence. The class of each output adds further
 * parts, such as the line that counts the rows that are left out.
 */
enum Layout {
    /** No threshold, and one or two sentences, or no findings at all. */
    FEW_SENTENCES,
    /** No threshold, and three or four sentences. */
    SOME_SENTENCES,
    /** No threshold, and five or more sentences. */
    MANY_SENTENCES,
    /** No threshold, and findings without sentences. Usually the sentences would be too many. */
    TALLY,
    /** The gate passes, and there are at most two sentences. There are none if they would be too many. */
    PASSED_WITH_FEW,
    /** The gate passes, and there are three or four sentences. */
    PASSED_WITH_SOME,
    /** The gate passes, and there are five or more sentences. */
    PASSED_WITH_MANY,
    /** The gate finds a slowdown, or can't tell. */
    NOT_PASSED;

    /** More sentences would push the picture off the first screen, or the verdicts off a terminal. */
    private static final int FEW = 2;
    /** With more sentences, the Markdown has only its table. */
    private static final int SOME = 4;

    static Layout of(Findings findings, int sentences) {
        if (findings.gate().hasThreshold()) {
            return findings.outcome() == OverallVerdict.NOT_SLOWER ? passed(sentences) : NOT_PASSED;
        }
        if (sentences == 0 && !findings.all().isEmpty()) {
            return TALLY;
        }
        if (sentences <= FEW) {
            return FEW_SENTENCES;
        }
        return sentences <= SOME ? SOME_SENTENCES : MANY_SENTENCES;
    }

    private static Layout passed(int sentences) {
        if (sentences <= FEW) {
            return PASSED_WITH_FEW;
        }
        return sentences <= SOME ? PASSED_WITH_SOME : PASSED_WITH_MANY;
    }

    /** Returns whether the report has a threshold. */
    boolean isGate() {
        return switch (this) {
            case FEW_SENTENCES, SOME_SENTENCES, MANY_SENTENCES, TALLY -> false;
            case PASSED_WITH_FEW, PASSED_WITH_SOME, PASSED_WITH_MANY, NOT_PASSED -> true;
        };
    }
}
