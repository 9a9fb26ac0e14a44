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
        switch (block) {
            case Block.Heading(String text) -> lines.add("\n## " + text);
            case Block.Lead(String text) -> lines.add(text);
            case Block.Paragraph(String text) -> lines.add(text);
            case Block.Footnote(String text) -> lines.add(text);
            case Block.Warning warning -> lines.add(warning.line());
            case Block.ShellCommand(String text) -> lines.add("$ " + text);
            case Block.Link link -> lines.add(link.file());
            case Block.Table table -> lines.add("\n" + table.data().text());
            case Block.Plot plot -> plot.asText().forEach(each -> add(each, lines));
            case Block.Reason reason -> lines.add("\n" + reason.explanation().text());
            case Block.Folded(String summary, List<Block> content) -> {
                lines.add(summary);
                lines.add(render(content));
            }
        }
    }
}
