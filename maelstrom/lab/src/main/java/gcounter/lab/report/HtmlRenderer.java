package gcounter.lab.report;

import gcounter.lab.document.Page;
import gcounter.lab.document.text.Html;
import java.util.ArrayList;
import java.util.List;

/** Renders a report as a self-contained page. Stateless. */
public final class HtmlRenderer {
    /** A page with more sections starts with a table of contents. */
    private static final int MAX_SECTIONS_OF_SHORT_PAGE = 7;

    private HtmlRenderer() {}

    public static Page render(String title, List<Block> blocks) {
        Page page = new Page(title);
        List<Html> links = links(blocks);
        if (links.size() <= MAX_SECTIONS_OF_SHORT_PAGE) {
            return append(page, blocks);
        }
        // An open list would push the first plot off the first screen.
        Html contents = Html.of("<nav class=\"contents\"><ol>\n%s</ol></nav>", links);
        page.folded("Contents: " + links.size() + " sections", () -> page.html(contents));
        int sections = 0;
        for (Block block : blocks) {
            if (block instanceof Block.Heading heading) {
                sections++;
                page.section(heading.text(), anchor(sections));
            } else {
                add(block, page);
            }
        }
        return page;
    }

    /** Returns a link to each section that is not folded away. */
    private static List<Html> links(List<Block> blocks) {
        List<Html> links = new ArrayList<>();
        for (Block block : blocks) {
            if (block instanceof Block.Heading heading) {
                links.add(Html.of("<li><a href=\"#%s\">%s</a></li>\n", anchor(links.size() + 1), heading.text()));
            }
        }
        return links;
    }

    /** Sections go by number, because a heading can be any text, and need not be unique. */
    private static String anchor(int section) {
        return "section-" + section;
    }

    /** Adds blocks to a page that has other content too. */
    public static Page append(Page page, List<Block> blocks) {
        blocks.forEach(block -> add(block, page));
        return page;
    }

    private static void add(Block block, Page page) {
        switch (block) {
            case Block.Heading(String text) -> page.section(text);
            case Block.Lead(String text) -> page.lead(text);
            case Block.Paragraph(String text) -> page.paragraph(text);
            case Block.Footnote(String text) -> page.html(Html.of("<p><small>%s</small></p>", text));
            case Block.Warning(String subject, String text) ->
                page.verdict("unknown", subject + ": take the figures with care", text);
            case Block.ShellCommand(String text) -> page.listing(text);
            case Block.Link(String text, String file) ->
                page.html(Html.of("<p><a href=\"%s\">%s</a></p>", Html.link(file), text));
            case Block.Table table -> page.table(table.data());
            case Block.Plot plot -> page.drawing(plot.drawing(), plot.caption());
            case Block.Reason reason -> reason.explanation().addTo(page);
            case Block.Folded(String summary, List<Block> content) ->
                page.folded(summary, () -> content.forEach(each -> add(each, page)));
        }
    }
}
