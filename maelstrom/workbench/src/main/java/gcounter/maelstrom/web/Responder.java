package gcounter.maelstrom.web;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import gcounter.lab.document.Page;
import gcounter.lab.document.text.Html;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.CRC32C;

/** Sends the response to one request, with headers that restrict what the browser may do. The request's thread. */
final class Responder {
    /** Pages may load scripts, styles and images only from this server, and have none inline. */
    private static final String PAGE_POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; "
            + "img-src 'self'; connect-src 'self'; frame-src 'self'; form-action 'self'; base-uri 'none'; "
            + "frame-ancestors 'none'";
    /** Stored files are sandboxed. They may run only the reports' own scripts, which are identified by hash. */
    private static final String FILE_POLICY = "default-src 'none'; script-src " + Page.scriptSources()
            + "; style-src 'unsafe-inline'; img-src data:; sandbox allow-scripts; frame-ancestors 'self'";
    /** A flame graph has a script of its own, which reaches nothing outside of its page. */
    private static final String PROFILE_POLICY = "default-src 'none'; script-src 'unsafe-inline'; "
            + "style-src 'unsafe-inline'; img-src data:; sandbox allow-scripts; frame-ancestors 'self'";
    private static final String HTML = "text/html; charset=utf-8";
    private static final Map<String, String> ASSETS = Map.of("css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8", "svg", "image/svg+xml");

    private static final Html HEAD = new Html("""
            <link rel="icon" type="image/svg+xml" href="/assets/icon.svg">
            <link rel="stylesheet" href="/assets/page.css">
            <link rel="stylesheet" href="/assets/uPlot.min.css">
            <link rel="stylesheet" href="/assets/web.css">
            <script src="/assets/theme.js"></script>
            <script defer src="/assets/uPlot.iife.min.js"></script>
            <script defer src="/assets/charts.js"></script>
            <script defer src="/assets/web.js"></script>""");

    private final HttpExchange exchange;
    private final Headers headers;
    private final boolean runs;

    /** @param runs whether tests may be started from a page */
    Responder(HttpExchange exchange, boolean runs) {
        this.exchange = exchange;
        this.headers = exchange.getResponseHeaders();
        this.runs = runs;
        headers.set("Content-Security-Policy", PAGE_POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "same-origin");
        headers.set("Cache-Control", "no-store");
    }

    /** Whether only the headers are asked for. */
    boolean isHead() {
        return exchange.getRequestMethod().equals("HEAD");
    }

    /** Marks the part of a page that {@code web.js} keeps up to date. */
    static Html followed(Html part) {
        return Html.of("<div id=\"changing\" data-follow>\n%s</div>\n", part);
    }

    /** Marks the same part when it has its final state. */
    static Html settled(Html part) {
        return Html.of("<div id=\"changing\">\n%s</div>\n", part);
    }

    void page(String title, Html main) throws IOException {
        page(200, title, main);
    }

    /** @param sentence the error message */
    void failure(int status, String sentence) throws IOException {
        page(status, "Sorry", Html.of("<h1>%s</h1>\n", sentence));
    }

    /** Sends 304 if the browser's copy is current. */
    private void page(int status, String title, Html main) throws IOException {
        Html header = Html.of("""
                <header><a href="/">Tests</a>%s<button id="theme" type="button" hidden>light or dark</button></header>
                <p id="lost" role="status" hidden>This page has lost the server, so it may be out of date.</p>
                """, runs ? new Html("<a href=\"/run\">Start a test</a>") : "");
        Html page = Page.frame(title + " – maelstrom", HEAD, header, main, Html.NONE);
        byte[] bytes = page.text().getBytes(StandardCharsets.UTF_8);
        CRC32C sum = new CRC32C();
        sum.update(bytes);
        String tag = "\"" + Long.toHexString(sum.getValue()) + "-" + bytes.length + "\"";
        headers.set("ETag", tag);
        if (tag.equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
            exchange.sendResponseHeaders(304, -1);
        } else {
            send(status, HTML, bytes);
        }
    }

    void redirect(String path) throws IOException {
        headers.set("Location", path);
        exchange.sendResponseHeaders(303, -1);
    }

    void file(Path file) throws IOException {
        boolean isFlameGraph = file.getParent().endsWith("profile") || file.getParent().endsWith("flame-graphs");
        headers.set("Content-Security-Policy", isFlameGraph ? PROFILE_POLICY : FILE_POLICY);
        headers.set("Content-Type", StoreFiles.type(file));
        if (isHead()) {
            headers.set("Content-Length", Long.toString(Files.size(file)));
            exchange.sendResponseHeaders(200, -1);
            return;
        }
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = exchange.getResponseBody()) {
            Files.copy(file, out);
        }
    }

    /** Sends a script, style sheet or icon from the class path. */
    void asset(String name) throws IOException {
        String type = ASSETS.get(name.substring(name.lastIndexOf('.') + 1));
        try (InputStream in = type == null || !name.matches("[A-Za-z.]+") ? null : resource(name)) {
            if (in == null) {
                failure(404, "There is nothing of that name.");
                return;
            }
            headers.set("Cache-Control", "no-cache");
            send(200, type, in.readAllBytes());
        }
    }

    /** Opens a file of the server's own pages, or else one that all pages share. Returns null if there is none. */
    private static InputStream resource(String name) {
        InputStream own = Responder.class.getResourceAsStream(name);
        return own != null ? own : Page.resource(name);
    }

    private void send(int status, String type, byte[] bytes) throws IOException {
        headers.set("Content-Type", type);
        if (isHead()) {
            headers.set("Content-Length", Integer.toString(bytes.length));
            exchange.sendResponseHeaders(status, -1);
            return;
        }
        exchange.sendResponseHeaders(status, bytes.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(bytes);
        }
    }
}
