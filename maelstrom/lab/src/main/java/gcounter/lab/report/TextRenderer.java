package gcounter.lab.report;

import java.util.ArrayList;
import java.util.List;

/** Renders a report for a terminal or a text file. Stateless. */
public final class TextRenderer {
    private TextRenderer() {}

    public static String render(List<Block> blocks) {
        List<String> lines = new ArrayList<>();
        blocks.forEach(block -> add(block, lines));
        return String.join("\n", lines).strip();
    }

    private static void add(Block block, List<String> lines) {
        if (block instanceof Block.Heading heading) {
            lines.add("\n## " + heading.text());
        } else if (block instanceof Block.Lead lead) {
            lines.add(lead.text());
        } else if (block instanceof Block.Paragraph paragraph) {
            lines.add(paragraph.text());
        } else if (block instanceof Block.Footnote footnote) {
            lines.add(footnote.text());
        } else if (block instanceof Block.Warning warning) {
            lines.add(warning.line());
        } else if (block instanceof Block.ShellCommand command) {
            lines.add("$ " + command.text());
        } else if (block instanceof Block.Link link) {
            lines.add(link.file());
        } else if (block instanceof Block.Table table) {
            lines.add("\n" + table.data().text());
        } else if (block instanceof Block.Plot plot) {
            plot.asText().forEach(each -> add(each, lines));
        } else if (block instanceof Block.Reason reason) {
            lines.add("\n" + reason.explanation().text());
        } else if (block instanceof Block.Folded folded) {
            lines.add(folded.summary());
            lines.add(render(folded.content()));
        }
    }
}
