package gcounter.maelstrom.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import gcounter.maelstrom.plot.Html;
import gcounter.maelstrom.report.NotATestException;
import gcounter.maelstrom.report.TestComparison;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** The HTTP server of {@code maelstrom serve}, which routes requests to the pages. Each request has its own thread. */
public final class WebServer implements AutoCloseable {
    private static final int BACKLOG = 64;
    private static final int LONGEST_FORM = 1 << 16;
    private static final int MOST_STREAMS = 64;

    private final TestIndex store;
    private final StoreFiles files;
    private final RunPage runPage;
    private final HttpServer server;
    private final HostCheck hosts;
    private final Semaphore streams = new Semaphore(MOST_STREAMS);
    private final ExecutorService threads = Executors.newCachedThreadPool(runnable -> {
        Thread thread = new Thread(runnable, "web");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * @param root the store's directory, which need not exist yet
     * @param runPage handles the forms that start tests; null without {@code --allow-runs}
     * @throws IOException if the address is in use or not local
     */
    public WebServer(Path root, InetSocketAddress address, RunPage runPage) throws IOException {
        this.store = new TestIndex(root.toAbsolutePath().normalize());
        this.files = new StoreFiles(store.root());
        this.runPage = runPage;
        this.server = HttpServer.create(address, BACKLOG);
        this.hosts = new HostCheck(address.getHostString(), server.getAddress());
        server.createContext("/", this::answer);
        server.setExecutor(threads);
    }

    /** Starts the server, and reads the store so that the first page loads quickly. */
    public void start() {
        server.start();
        store.entries();
    }

    /** The URL of the list of tests. */
    public String url() {
        return hosts.url();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        if (runPage != null) {
            runPage.close();
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = new Reply(exchange, runPage != null);
            String refusal = hosts.refusal(exchange);
            if (!refusal.isEmpty()) {
                reply.failure(403, refusal);
            } else if (exchange.getRequestMethod().equals("POST") && runPage != null) {
                post(exchange, reply);
            } else if (exchange.getRequestMethod().equals("GET") || reply.isHead()) {
                get(exchange, reply);
            } else {
                reply.failure(405, "This server accepts only GET and HEAD requests.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void get(HttpExchange exchange, Reply reply) throws IOException, InterruptedException {
        String path = exchange.getRequestURI().getPath();
        String[] parts = path.substring(1).split("/", 2);
        String rest = parts.length < 2 ? "" : parts[1];
        Query query;
        try {
            query = Query.of(exchange.getRequestURI().getRawQuery());
        } catch (IllegalArgumentException e) {
            reply.failure(400, "The query string can't be decoded.");
            return;
        }
        switch (parts[0]) {
            case "" -> reply.page("Tests", list(query));
            case "list" -> reply.fragment(listing(query));
            case "compare" -> compare(query, reply);
            case "assets" -> reply.asset(rest);
            case "store" -> file(rest, path, reply);
            case "test", "main", "stream" -> test(exchange, parts[0], files.find(rest), reply);
            case "run" -> run(reply);
            case "running" -> reply.redirect(store.entries().stream().filter(one -> one.state() == Entry.State.RUNNING)
                    .findFirst().map(one -> "/test/" + Html.link(one.path())).orElse("/"));
            default -> reply.failure(404, "There is no page '" + path + "'.");
        }
    }

    private Html listing(Query query) {
        return Html.of("%s%s", new ListView(store, query).html(), new OtherRuns(store).html());
    }

    private Html list(Query query) {
        List<Html> states = Stream.of(Entry.State.values()).map(Entry.State::label).map(label -> Html.of(
                "<option%s>%s</option>", label.equals(query.get("state")) ? " selected" : "", label)).toList();
        return Html.of("""
                <h1>Tests</h1>
                <form id="filter" action="/">
                <label>Filter <input type="search" name="q" value="%s" placeholder="words: node, option, fault"></label>
                <label>Verdict <select name="state"><option value="">any</option>%s</select></label>
                <button>Show</button></form>
                <form id="compare" action="/compare"></form>
                <div id="list">
                %s</div>
                <p class="compare"><button form="compare">Compare the two selected tests</button></p>
                """, query.get("q"), states, listing(query));
    }

    private void compare(Query query, Reply reply) throws IOException {
        List<Path> tests = query.all("t").stream().map(path -> {
            Path found = files.find(path);
            return found == null ? store.root().resolve("none") : found;
        }).toList();
        if (tests.size() != 2) {
            reply.failure(400, "Tick two tests to compare them; there are " + tests.size() + ".");
            return;
        }
        try {
            reply.page("Two tests side by side", TestComparison.of(tests.get(0), tests.get(1))
                    .page(files::test).body());
        } catch (NotATestException e) {
            reply.failure(404, e.getMessage() + ".");
        }
    }

    private void file(String rest, String path, Reply reply) throws IOException {
        Path found = files.find(rest);
        if (found == null) {
            reply.failure(404, "There is nothing at '" + path + "'.");
        } else if (Files.exists(found.resolve("live.jsonl"))) { // a test has its own page
            reply.redirect(files.test(found.toRealPath()));
        } else if (Files.isDirectory(found)) {
            reply.page(rest, files.listing(found));
        } else {
            reply.file(found);
        }
    }

    private void test(HttpExchange exchange, String what, Path directory, Reply reply)
            throws IOException, InterruptedException {
        if (directory == null || !Files.isDirectory(directory)) {
            reply.failure(404, "There is no such test, or not any more.");
        } else if (what.equals("stream")) {
            stream(exchange, directory, reply);
        } else {
            TestPage page = new TestPage(store, files, directory);
            if (what.equals("test")) {
                reply.page(page.title(), page.html());
            } else {
                reply.fragment(page.html());
            }
        }
    }

    /** Streams a test's progress. The number of streams is limited, because each occupies a thread. */
    private void stream(HttpExchange exchange, Path directory, Reply reply) throws IOException, InterruptedException {
        if (reply.isHead()) {
            reply.failure(405, "A stream has no end, so only GET reads it.");
            return;
        } else if (!streams.tryAcquire()) {
            reply.failure(503, MOST_STREAMS + " pages are already following running tests: close one of them.");
            return;
        }
        try {
            EventStream.answer(exchange, directory);
        } finally {
            streams.release();
        }
    }

    private void run(Reply reply) throws IOException {
        if (runPage == null) {
            reply.failure(404, "To start tests from this page, run maelstrom serve --allow-runs.");
        } else {
            reply.page("Start a test", runPage.page(""));
        }
    }

    private void post(HttpExchange exchange, Reply reply) throws IOException {
        Query form = Query.of(new String(exchange.getRequestBody().readNBytes(LONGEST_FORM), StandardCharsets.UTF_8));
        String path = exchange.getRequestURI().getPath();
        if (!runPage.hasToken(form)) {
            reply.failure(403, "This form has expired or comes from another site. Reload the page.");
        } else if (path.equals("/cancel")) {
            runPage.cancel();
            reply.redirect("/run");
        } else {
            String complaint = runPage.start(form);
            if (complaint.isEmpty()) {
                reply.redirect("/run");
            } else {
                reply.page("Start a test", runPage.page(complaint));
            }
        }
    }
}
