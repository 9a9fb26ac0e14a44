package gcounter.lab.report;

import static gcounter.lab.report.ReportParts.join;

import com.google.common.base.Ascii;
import java.util.List;

/** A {@link ComparisonReport} in a pull request. The answer comes first, and the table follows. Immutable. */
record MarkdownOutput(Layout layout, ReportParts parts) {
    List<Block> blocks(String title, List<Block> baselines) {
        List<List<Block>> answer = switch (layout) {
            case FEW_SENTENCES, SOME_SENTENCES -> List.of(heading(title), parts.leadingSentences());
            case MANY_SENTENCES -> List.of(heading(title));
            case TALLY -> List.of(heading(title), plainTally());
            case PASSED_WITH_FEW, PASSED_WITH_SOME ->
                    List.of(verdict(title), plainTally(), parts.headline(), parts.plainSentences());
            case PASSED_WITH_MANY, NOT_PASSED -> List.of(verdict(title), plainTally(), parts.headline());
        };
        return join(List.of(join(answer), parts.table(), baselines, parts.leftOut(), parts.uncountedLosses()));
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
