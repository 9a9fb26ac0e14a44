package gcounter.lab.report;

import static gcounter.lab.report.ReportParts.ifAtMost;
import static gcounter.lab.report.ReportParts.join;

import com.google.common.base.Ascii;
import java.util.List;

/** A {@link ComparisonReport} in a pull request. The answer comes first, and the table follows. Immutable. */
record MarkdownOutput(Layout layout, ReportParts parts) {
    /** With more sentences, the table alone has the figures. */
    private static final int MAX_SENTENCES = 4;

    List<Block> blocks(String title, List<Block> baselines) {
        List<List<Block>> answer = switch (layout) {
            case SENTENCES -> List.of(heading(title), ifAtMost(MAX_SENTENCES, parts.leadingSentences()));
            case TALLY -> List.of(heading(title), plainTally());
            case PASSED -> List.of(verdict(title), plainTally(), parts.headline(),
                    ifAtMost(MAX_SENTENCES, parts.plainSentences()));
            case NOT_PASSED -> List.of(verdict(title), plainTally(), parts.headline());
        };
        return join(List.of(join(answer), parts.table(), baselines, parts.leftOut(), parts.heldBackGains(),
                parts.uncountedLosses()));
    }

    private static List<Block> heading(String title) {
        return List.of(new Block.Heading(title));
    }

    /** Returns a heading that starts with the gate's verdict: "Slower: the experiment". */
    private List<Block> verdict(String title) {
        return heading(parts.findings().outcome().words() + ": " + Ascii.toLowerCase(title));
    }

    private List<Block> plainTally() {
        return List.of(new Block.Paragraph(parts.summary().tally()));
    }
}
