package gcounter.lab.report;

import static gcounter.lab.report.ReportParts.ifAtMost;
import static gcounter.lab.report.ReportParts.join;

import java.util.List;

/** A {@link ComparisonReport} in a terminal. The answer comes last, because the top may scroll away. Immutable. */
record TerminalOutput(Layout layout, ReportParts parts) {
    /** More sentences would push a gate's table off the screen. */
    private static final int MAX_SENTENCES = 2;

    String text(List<Block> baselines) {
        List<Block> notes = join(List.of(baselines, parts.leftOut(), parts.remarks(), parts.uncountedLosses()));
        List<List<Block>> text = switch (layout) {
            case SENTENCES -> List.of(parts.otherFigures(), notes, parts.plainSentences(), parts.reasons());
            case TALLY -> List.of(parts.table(), notes, parts.reasons(), parts.tally());
            case PASSED -> List.of(parts.table(), notes, ifAtMost(MAX_SENTENCES, parts.plainSentences()),
                    parts.reasons(), parts.tally());
            case NOT_PASSED -> List.of(parts.table(), notes, parts.headline(), parts.reasons(), parts.tally());
        };
        return TextRenderer.render(join(text));
    }

    /** Returns the text for a caller that prints its own table. It is the same in all layouts. */
    String withoutTable() {
        return TextRenderer.render(join(List.of(parts.remarks(), parts.plainSentences(), parts.reasons())));
    }
}
