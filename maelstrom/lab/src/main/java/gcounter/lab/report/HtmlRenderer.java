package gcounter.lab.report;

import gcounter.lab.document.Page;
import gcounter.lab.document.text.Html;
import java.util.List;

/** Renders a report as a self-contained page. Stateless. */
public final class HtmlRenderer {
    private HtmlRenderer() {}

    public static Page render(String title, List<Block> blocks) {
        return append(new Page(title), blocks);
    }

    /** Adds blocks to a page that has other content too. */
    public static Page append(Page page, List<Block> blocks) {
        blocks.forEach(block -> add(block, page));
        return page;
    }

    private static void add(Block block, Page page) {
        if (block instanceof Block.Heading heading) {
            page.section(heading.text());
        } else if (block instanceof Block.Lead lead) {
            page.lead(lead.text());
        } else if (block instanceof Block.Paragraph paragraph) {
            page.paragraph(paragraph.text());
        } else if (block instanceof Block.Footnote footnote) {
            page.html(Html.of("<p><small>%s</small></p>", footnote.text()));
        } else if (block instanceof Block.Warning warning) {
            page.verdict("unknown", warning.subject() + ": take the figures with care", warning.text());
        } else if (block instanceof Block.ShellCommand command) {
            page.listing(command.text());
        } else if (block instanceof Block.Link link) {
            page.html(Html.of("<p><a href=\"%s\">%s</a></p>", Html.link(link.file()), link.text()));
        } else if (block instanceof Block.Table table) {
            page.table(table.data());
        } else if (block instanceof Block.Plot plot) {
            page.drawing(plot.drawing(), plot.caption());
        } else if (block instanceof Block.Reason reason) {
            reason.explanation().addTo(page);
        } else if (block instanceof Block.Folded folded) {
            page.folded(folded.summary(), () -> folded.content().forEach(each -> add(each, page)));
        }
    }
}
