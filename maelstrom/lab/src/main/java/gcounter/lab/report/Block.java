package gcounter.lab.report;

import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.Drawing;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.run.Environment;
import java.util.List;
import java.util.Optional;

/** A part of a report. A report is a list of blocks, which {@link TextRenderer} and {@link HtmlRenderer} render. */
public sealed interface Block {
    /** The title of a section. */
    record Heading(String text) implements Block {}

    /** A sentence that stands out. */
    record Lead(String text) implements Block {}

    /** Plain text. */
    record Paragraph(String text) implements Block {}

    /** A remark on the block before it. */
    record Footnote(String text) implements Block {}

    /** A reason to doubt the figures of a subject. */
    record Warning(String subject, String text) implements Block {
        /** Returns a warning if other programs, or a quota, took much of the machine during a run. */
        public static Optional<Warning> ofBusyMachine(Environment run) {
            return ofBusyMachine(run.disturbances());
        }

        /** @param reasons sentences; none if the machine was quiet */
        public static Optional<Warning> ofBusyMachine(List<String> reasons) {
            Warning warning = new Warning("A busy machine", String.join(" ", reasons));
            return reasons.isEmpty() ? Optional.empty() : Optional.of(warning);
        }

        /** Returns the form for a terminal. */
        public String line() {
            return subject + ": " + text;
        }
    }

    /** A command for the reader to run. */
    record ShellCommand(String text) implements Block {}

    /** A link to a file beside the report. */
    record Link(String text, String file) implements Block {}

    /** A table of figures. */
    record Table(DataTable data) implements Block {}

    /**
     * A drawing, with a caption that says how to read it.
     *
     * @param asText takes its place in a text
     */
    record Plot(Drawing drawing, String caption, List<Block> asText) implements Block {
        public Plot(Drawing drawing, String caption) {
            this(drawing, caption, List.of());
        }
    }

    /** The functions that explain a difference. */
    record Reason(Explanation explanation) implements Block {}

    /** Details that a page hides until the reader clicks on the summary. */
    record Folded(String summary, List<Block> content) implements Block {}
}
