package gcounter.lab.document;

import com.google.common.hash.Hashing;
import gcounter.lab.document.plot.Chart;
import gcounter.lab.document.plot.Drawing;
import gcounter.lab.document.text.Html;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;

/** Builds a self-contained HTML page from top to bottom. It is light or dark as the reader prefers. One thread. */
public final class Page {
    /** The resource path of uPlot, which the build fills in. */
    private static final String UPLOT =
            ResourceBundle.getBundle("gcounter.lab.document.uplot", Locale.ROOT).getString("place");
    private static final String TABLES = read("tables.js");
    private static final String CHARTS_AND_TABLES = read("uPlot.iife.min.js") + read("charts.js") + TABLES;
    /** The scripts of all releases, which are in the pages that they stored. */
    private static final List<String> RELEASED_SCRIPTS = List.of(
            "sha256-sXGrI21CzJxP52ISL/XEbip/VQVRIrBB0tlG0aYvKps=",
            "sha256-1TIN0FbGJ2liWrQDiTmffL5E9+Jz5G0BRfpqXLOdUC8=",
            "sha256-dAKGX0WiM0N1cwG4XQBuECWb6/LPHSmd6EUEEbWAKUE=",
            "sha256-veEcMxZAewMDOkoAHomKB+JMZcrTnWzEzohbEJDkqfQ=",
            "sha256-cMQDnRx7GeXT1IS+pfz4jZta+z2N6/RdZTdWnZKsNYw=",
            "sha256-+41wBfEPrcHOmSoFu2sppgAAHasTOgnLFV9N/7zDkPQ=");

    private final StringBuilder body = new StringBuilder();
    private final String title;
    private boolean hasCharts;

    /** @param title also the page's first heading */
    public Page(String title) {
        this.title = title;
        add("<h1>%s</h1>\n", title);
    }

    private Page add(String template, Object... parts) {
        body.append(Html.of(template, parts).text());
        return this;
    }

    public Page section(String heading) {
        return add("<h2>%s</h2>\n", heading);
    }

    /** @param anchor the target of links to the section, unique in the page */
    public Page section(String heading, String anchor) {
        return add("<h2 id=\"%s\">%s</h2>\n", anchor, heading);
    }

    /**
     * Adds content that is hidden until the reader clicks on a line.
     *
     * @param content adds the hidden content
     */
    public Page folded(String line, Runnable content) {
        add("<details><summary>%s</summary>\n", line);
        content.run();
        return add("</details>\n");
    }

    public Page paragraph(String text) {
        return add("<p>%s</p>\n", text);
    }

    /**
     * Adds a box in the colour of a verdict.
     *
     * @param state valid, invalid or unknown
     */
    public Page verdict(String state, String headline, String text) {
        return add("%s", verdictBox(state, headline, text));
    }

    public static Html verdictBox(String state, String headline, String text) {
        return Html.of("<div class=\"verdict %s\"><strong>%s</strong><span>%s</span></div>\n", state, headline, text);
    }

    /** Adds preformatted text, such as a command. */
    public Page listing(String text) {
        return add("<pre>%s</pre>\n", text);
    }

    /**
     * @param head the columns' headings; one that begins with # is a column of numbers
     * @param rows as many cells each as there are headings: texts, or pieces of HTML
     */
    public Page table(List<String> head, List<? extends List<?>> rows) {
        return add("<div class=\"table\">%s</div>\n", new DataTable(head, rows).html());
    }

    /** Adds a table that the reader can sort and copy. On a narrow screen, its text wraps, and it scrolls. */
    public Page table(DataTable table) {
        return add("<div class=\"data\"><div class=\"table\">%s</div></div>\n", table.html());
    }

    /** Adds the paragraph that answers the page's question. */
    public Page lead(String text) {
        return add("<p class=\"lead\">%s</p>\n", text);
    }

    /** Adds both layouts of a drawing. The style sheet shows the one that fits the screen. */
    public Page drawing(Drawing drawing, String caption) {
        return figure(Html.of("<div class=\"on-wide\">%s</div><div class=\"on-narrow\">%s</div>",
                drawing.svg(Drawing.Screen.WIDE), drawing.svg(Drawing.Screen.NARROW)), caption);
    }

    /** @param caption how to read it, in a sentence or more */
    public Page chart(Chart chart, String caption) {
        hasCharts = true;
        return figure(chart.html(), caption);
    }

    /** @param drawing an element */
    public Page figure(Html drawing, String caption) {
        return add("<figure>%s%s</figure>\n", drawing,
                caption.isEmpty() ? "" : Html.of("<figcaption>%s</figcaption>", caption));
    }

    /** @param html whole elements */
    public Page html(Html html) {
        return add("%s\n", html);
    }

    /** The page's body, for embedding it in another page. */
    public Html body() {
        return new Html(body.toString());
    }

    public String text() {
        return frame(title, Html.of("<meta name=\"color-scheme\" content=\"light dark\">\n<style>\n%s%s</style>",
                new Html(read("page.css")), new Html(hasCharts ? read("uPlot.min.css") : "")), Html.NONE, body(),
                Html.of("<script>%s</script>\n", new Html(hasCharts ? CHARTS_AND_TABLES : TABLES))).text();
    }

    /** Wraps the parts of a page in an HTML document. */
    public static Html frame(String title, Html head, Html before, Html main, Html after) {
        return Html.of("""
                <!DOCTYPE html>
                <html lang="en">
                <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <title>%s</title>
                %s
                </head>
                <body>
                %s<main id="main">
                %s</main>
                %s</body>
                </html>
                """, title, head, before, main, after);
    }

    public void write(Path file) throws IOException {
        Files.writeString(file, text());
    }

    /** The sources for a content security policy that allows the scripts of our pages, stored ones included. */
    public static String scriptSources() {
        return "'" + hash(TABLES) + "' '" + hash(CHARTS_AND_TABLES) + "' '"
                + String.join("' '", RELEASED_SCRIPTS) + "'";
    }

    private static String hash(String script) {
        byte[] digest = Hashing.sha256().hashString(script, StandardCharsets.UTF_8).asBytes();
        return "sha256-" + Base64.getEncoder().encodeToString(digest);
    }

    /** Opens a script or a style sheet, ours or uPlot's. Returns null if there is none of this name. */
    public static InputStream resource(String name) {
        return Page.class.getResourceAsStream(name.startsWith("uPlot") ? UPLOT + name : name);
    }

    private static String read(String name) {
        try (InputStream in = resource(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
