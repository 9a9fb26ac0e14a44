package gcounter.bench.report;

import gcounter.bench.experiment.ExperimentResult;
import gcounter.maelstrom.plot.DataTable;
import gcounter.maelstrom.plot.Drawing;
import java.util.List;

/** A part of a report. A report is a list of blocks, which {@link TextRenderer} and {@link HtmlRenderer} render. */
sealed interface Block {
    record Heading(String text) implements Block {}

    /** A sentence that stands out. */
    record Lead(String text) implements Block {}

    record Paragraph(String text) implements Block {}

    record Footnote(String text) implements Block {}

    record Warning(String subject, String text) implements Block {}

    record ShellCommand(String text) implements Block {}

    record Link(String text, String file) implements Block {}

    record Table(DataTable data) implements Block {}

    record Plot(Drawing drawing, String caption) implements Block {}

    /** The functions that explain an experiment's answers. */
    record Reasons(ExperimentResult answers) implements Block {}

    record Folded(String summary, List<Block> content) implements Block {}
}
