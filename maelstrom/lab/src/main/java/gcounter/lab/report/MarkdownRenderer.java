package gcounter.lab.report;

import gcounter.lab.document.DataTable;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders blocks as GitHub's Markdown. It leaves plots and links out, because a pull request does not have their files.
 *
 * <p>Names come from users' files, so each word that could be markup becomes a code span. A backslash would not do:
 * GitHub finds mentions, issue numbers and addresses in escaped text too. Stateless.
 */
public final class MarkdownRenderer {
    private static final Pattern PLAIN_WORD =
            Pattern.compile("(?!.*www\\.)[\\p{L}\\p{N}.,;()%=×±/'\"+–†-]*[:?]?");
    /** A dash, a plus or a number with a dot would start a list, and a row of dashes would be a line. */
    private static final Pattern BLOCK_MARK = Pattern.compile("^([-+=]|\\d+[.)](?= |$))");
    private static final Pattern BACKTICKS = Pattern.compile("`+");
    private static final int FENCE = 3;

    private MarkdownRenderer() {}

    public static String render(List<Block> blocks) {
        return blocks.stream().map(MarkdownRenderer::render).filter(text -> !text.isEmpty())
                .collect(Collectors.joining("\n\n", "", "\n"));
    }

    private static String render(Block block) {
        return switch (block) {
            case Block.Heading heading -> "### " + text(heading.text());
            case Block.Lead lead -> "**" + text(lead.text()) + "**";
            case Block.Paragraph paragraph -> BLOCK_MARK.matcher(text(paragraph.text())).replaceFirst("`$1` ");
            case Block.Footnote footnote -> "<sub>" + text(footnote.text()) + "</sub>";
            case Block.Warning warning -> "> **" + warning.subject() + ":** " + text(warning.text());
            case Block.ShellCommand(String command) -> {
                String fence = "`".repeat(Math.max(FENCE, longestBackticks(command) + 1));
                yield fence + "sh\n" + command + "\n" + fence;
            }
            case Block.Table(DataTable data) -> table(data);
            case Block.Link _, Block.Plot _, Block.Reason _, Block.Folded _ -> "";
        };
    }

    private static String table(DataTable table) {
        List<List<String>> rows = table.rows().stream()
                .map(row -> row.stream().map(cell -> text(cell.toString())).toList()).toList();
        List<String> head = table.head().stream()
                .map(heading -> heading.startsWith("#") ? "#" + text(heading.substring(1)) : text(heading)).toList();
        return new DataTable(head, rows).markdown().strip();
    }

    private static String text(String text) {
        return Stream.of(text.strip().split("[\\s\\p{Cc}\\p{Z}]+"))
                .map(word -> PLAIN_WORD.matcher(word).matches() ? word : code(word)).collect(Collectors.joining(" "));
    }

    private static String code(String word) {
        if (word.length() > 1 && (word.endsWith(".") || word.endsWith(","))) {
            return span(word.substring(0, word.length() - 1)) + word.charAt(word.length() - 1);
        }
        return span(word);
    }

    private static String span(String word) {
        int backticks = longestBackticks(word);
        String quote = "`".repeat(backticks + 1);
        String padding = backticks > 0 ? " " : "";
        return quote + padding + word + padding + quote;
    }

    private static int longestBackticks(String text) {
        return BACKTICKS.matcher(text).results().mapToInt(run -> run.group().length()).max().orElse(0);
    }
}
