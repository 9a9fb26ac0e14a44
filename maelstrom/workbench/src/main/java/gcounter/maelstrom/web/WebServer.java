package gcounter.maelstrom.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import gcounter.lab.document.text.Html;
import gcounter.maelstrom.console.LiveFile;
import gcounter.maelstrom.report.TestComparison;
import gcounter.maelstrom.store.JepsenLog;
import gcounter.maelstrom.store.NotATestException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** The HTTP server of {@code maelstrom serve}, which routes requests to the pages. Each request has its own thread. */
public final class WebServer implements AutoCloseable {
    private static final int BACKLOG = 64;
    private static final int LONGEST_FORM = 1 << 16;

    private final TestIndex store;
    private final StoreFiles files;
    private final RunPage runPage;
    private final HttpServer server;
    private final HostCheck hosts;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("web").daemon().factory());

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
            Responder responder = new Responder(exchange, runPage != null);
            String refusal = hosts.refusal(exchange);
            if (!refusal.isEmpty()) {
                responder.failure(403, refusal);
            } else if (exchange.getRequestMethod().equals("POST") && runPage != null) {
                post(exchange, responder);
            } else if (exchange.getRequestMethod().equals("GET") || responder.isHead()) {
                get(exchange, responder);
            } else {
                responder.failure(405, "This server accepts only GET and HEAD requests.");
            }
        }
    }

    private void get(HttpExchange exchange, Responder responder) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String[] parts = path.substring(1).split("/", 2);
        String rest = parts.length < 2 ? "" : parts[1];
        Query query;
        try {
            query = Query.of(exchange.getRequestURI().getRawQuery());
        } catch (IllegalArgumentException _) {
            responder.failure(400, "The query string can't be decoded.");
            return;
        }
        switch (parts[0]) {
            case "" -> responder.page("Tests", list(query));
            case "compare" -> compare(query, responder);
            case "assets" -> responder.asset(rest);
            case "store" -> file(rest, path, responder);
            case "test" -> test(files.find(rest), responder);
            case "run" -> run(query, responder);
            case "running" -> responder.redirect(store.entries().stream()
                    .filter(one -> one.state() == Entry.State.RUNNING).findFirst()
                    .map(Entry::link).orElse("/"));
            default -> responder.failure(404, "There is no page '" + path + "'.");
        }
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
                %s<p class="compare"><button form="compare">Compare the two selected tests</button>
                <button form="compare" type="reset">Clear the selection</button></p>
                """, query.get("q"), states,
                Responder.followed(Html.of("%s%s", new ListView(store, query).html(), new OtherRuns(store).html())));
    }

    /** The older test is A, whatever the order of the list. A test's directory is named after its time. */
    private void compare(Query query, Responder responder) throws IOException {
        List<Path> tests = query.all("t").stream().map(path -> {
            Path found = files.find(path);
            return found == null ? store.root().resolve("none") : found;
        }).sorted(Comparator.comparing(Path::getFileName)).toList();
        if (tests.size() != 2) {
            responder.failure(400, "Tick two tests to compare them; there are " + tests.size() + ".");
            return;
        }
        try {
            responder.page("Two tests side by side", TestComparison.of(tests.get(0), tests.get(1))
                    .page(files::test).body());
        } catch (NotATestException e) {
            responder.failure(404, e.getMessage() + ".");
        }
    }

    private void file(String rest, String path, Responder responder) throws IOException {
        Path found = files.find(rest);
        if (found == null) {
            responder.failure(404, "There is nothing at '" + path + "'.");
        } else if (isTest(found)) { // it has its own page
            responder.redirect(files.test(found.toRealPath()));
        } else if (SweepView.isSweep(found)) {
            responder.page("Sweep " + found.getFileName(), Responder.followed(new SweepView(store, found).page(files)));
        } else if (Files.isDirectory(found)) {
            Optional<Entry> testOfSweep = store.attempt(found);
            if (testOfSweep.isPresent()) {
                responder.redirect(testOfSweep.get().link());
            } else {
                responder.page(rest, files.listing(found));
            }
        } else {
            responder.file(found);
        }
    }

    /** Jepsen's Maelstrom writes no live file. */
    private static boolean isTest(Path directory) {
        return Stream.of(LiveFile.NAME, JepsenLog.NAME).map(directory::resolve).anyMatch(Files::exists);
    }

    private void test(Path directory, Responder responder) throws IOException {
        if (directory == null || !Files.isDirectory(directory)) {
            responder.failure(404, "There is no such test, or not any more.");
            return;
        }
        TestPage page = new TestPage(store, files, directory);
        responder.page(page.title(), page.html());
    }

    private void run(Query query, Responder responder) throws IOException {
        if (runPage == null) {
            responder.failure(404, "To start tests from this page, run maelstrom serve --allow-runs.");
        } else {
            responder.page(RunPage.TITLE, runPage.page(store, query, "", Query.of(null)));
        }
    }

    private void post(HttpExchange exchange, Responder responder) throws IOException {
        Query form = Query.of(new String(exchange.getRequestBody().readNBytes(LONGEST_FORM), StandardCharsets.UTF_8));
        String path = exchange.getRequestURI().getPath();
        if (!runPage.hasToken(form)) {
            responder.failure(403, "This form has expired or comes from another site. Open \"Start a test\" again.");
        } else if (path.equals("/cancel")) {
            runPage.cancel(form, responder);
        } else {
            runPage.start(store, form, responder);
        }
    }
}
