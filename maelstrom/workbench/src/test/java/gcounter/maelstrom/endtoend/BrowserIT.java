package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.document.Browser;
import gcounter.maelstrom.cli.Main;
import gcounter.services.Fixtures;
import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Programs;
import gcounter.testkit.Thorough;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Tests the pages of {@code serve} in a real browser, while tests are running. */
@Order(2)
@Thorough
class BrowserIT extends WorkbenchTest {
    /** A progress line of the live file. */
    private static final String SNAPSHOT = """
            {"seconds": 1, "total": 2, "ok": 1, "fail": 0, "info": 0, "rate": 1, "p50": 1, "p99": 1, "lags": [1],\
             "phase": "", "faults": ""}
            """;

    private static final String STATE = ".verdict strong";

    @TempDir
    private static Path profile;

    private static Browser browser;

    private Thread server;
    private String url;

    @BeforeAll
    static void startBrowser() {
        browser = new Browser(profile);
    }

    @AfterAll
    static void endBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void serve() {
        startServer(0);
        browser.window(1400, 900);
        browser.prefer("light");
    }

    private void startServer(int port) {
        StringWriter log = new StringWriter();
        server = new Thread(() -> Main.commandLine(directory).setErr(new PrintWriter(log))
                .execute("serve", "--port", Integer.toString(port), "--allow-runs"));
        server.start();
        browser.await(() -> log.toString().contains("\n"), "the server's address");
        url = log.toString().strip().replaceAll("^.* at ", "");
    }

    /** Checks after each test that no script failed, and that no request went to another server. */
    @AfterEach
    void allIsQuiet() throws Exception {
        try {
            assertThat(browser.complaints()).isEmpty();
            assertThat(browser.requests()).isNotEmpty()
                    .allMatch(request -> request.startsWith(url) || request.matches("(data|chrome(-untrusted)?):.*"));
        } finally {
            browser.open("about:blank");
            browser.requests();
            server.interrupt();
            Await.end(server);
        }
    }

    private Path stored(String name, String valid, int rate, double p99) throws Exception {
        Path test = Files.createDirectories(directory.resolve("store/g-counter").resolve(name));
        Files.writeString(test.resolve("results.json"), """
                {"valid?": %s, "rate": {"asked": %s, "achieved": %s}, "faults": [{"fault": "kill"}],
                 "latency": {"add": {"count": 9, "p50": 1, "p99": %s}}, "test": {"bin": "/bin/counter", "rate": %s}}
                """.formatted(valid, rate, rate, p99, rate));
        return test;
    }

    @Test
    void theListIsSortedFilteredAndKeptRight() throws Exception {
        stored("20260101T000000.000Z", "true", 300, 7);
        stored("20260102T000000.000Z", "false", 100, 9);
        stored("20260103T000000.000Z", "true", 200, 8);
        browser.open(url);
        assertThat(column("asked/s")).containsExactly("200", "100", "300");
        assertThat(browser.all("tr.invalid")).hasSize(1);
        browser.one("th a[href*=asked]").sendKeys(Keys.ENTER);
        browser.await(() -> column("asked/s").equals(List.of("300", "200", "100")), "from large to small");
        browser.one("th a[href*=asked]").click();
        browser.await(() -> column("asked/s").equals(List.of("100", "200", "300")), "from small to large");
        browser.one("input[type=search]").sendKeys("not valid");
        browser.await(() -> column("asked/s").equals(List.of("100")), "the one that is not valid");
        browser.one("input[type=search]").clear();
        browser.one("input[type=search]").sendKeys("2026-01");
        stored("20260104T000000.000Z", "\"unknown\"", 400, 5);
        browser.await(() -> column("asked/s").equals(List.of("100", "200", "300", "400")), "one that came later");
    }

    /** An element keeps its identity while other rows are added, removed and moved. */
    @Test
    void keepsSelectionAndFocusWhileTheListChanges() throws Exception {
        Path first = stored("20260101T000000.000Z", "true", 300, 7);
        stored("20260102T000000.000Z", "true", 100, 9);
        browser.open(url + "?sort=asked");
        WebElement box = browser.one("tr[data-key*='20260102'] input");
        box.sendKeys(Keys.SPACE);
        stored("20260103T000000.000Z", "true", 200, 8);
        browser.await(() -> column("asked/s").equals(List.of("300", "200", "100")), "a new one");
        stored("20260101T000000.000Z", "true", 50, 7);
        browser.await(() -> column("asked/s").equals(List.of("200", "100", "50")), "a moved one");
        Files.delete(first.resolve("results.json"));
        Files.delete(first);
        browser.await(() -> column("asked/s").equals(List.of("200", "100")), "one less");
        assertThat(box.isSelected()).isTrue();
        assertThat(box).isEqualTo(browser.active());
    }

    private List<String> column(String label) {
        return browser.strings("return [...document.querySelectorAll(\"td[data-label='\" + arguments[0] + \"']\")]"
                + ".map(one => one.textContent)", label);
    }

    @Test
    void twoThatAreTickedAreCompared() throws Exception {
        assertThat(workbench.run("correct", "--time-limit", "2")).isZero();
        Path first = workbench.store().toRealPath().getFileName();
        assertThat(workbench.run("correct", "--time-limit", "2", "--rate", "50")).isZero();
        Path second = workbench.store().toRealPath().getFileName();
        browser.open(url);
        assertThat(browser.one(".compare").isDisplayed()).isFalse();
        // On a slow machine, the list also has attempts that were repeated.
        browser.one("tr[data-key$='" + first + "'] input").sendKeys(Keys.SPACE);
        browser.one("input[type=search]").sendKeys(second.toString());
        browser.await(() -> browser.all("tr[data-key]").size() == 1, "only the second");
        browser.one("tr[data-key$='" + second + "'] input").sendKeys(Keys.SPACE);
        browser.one(".compare button").click();
        browser.await(() -> browser.all(".chart canvas").size() == 4, "four charts");
        assertThat(browser.texts("table").toString()).contains("rate\t100\t50", "latency add p99");
    }

    @Test
    void aRunningTestMovesAndTurnsIntoItsReport() throws Exception {
        Thread test = new Thread(() -> workbench.run("correct", "--time-limit", "8", "--nemesis", "partition",
                "--nemesis-interval", "1", "--report"));
        test.start();
        try {
            browser.open(url);
            browser.one(".card").click();
            browser.await(() -> browser.texts(".figures dd").stream().anyMatch(text -> text.matches("\\d+/s")),
                    "a rate");
            browser.await(() -> browser.texts("ol.faults li").toString().contains("all faults healed"),
                    "a fault's end");
            assertThat(browser.all(".chart canvas")).hasSize(3);
            assertThat(browser.texts(STATE)).containsExactly("running");
            awaitState("valid");
            browser.insideFrame(() -> {
                assertThat(browser.one(".verdict").getText()).startsWith("Valid");
                browser.await(() -> browser.all(".chart canvas").size() == 6, "the report's curves");
            });
        } finally {
            Await.end(test);
        }
    }

    @Test
    void aFinishedTestWithoutAReportShowsItsResultsAndNotItsLastSample() {
        assertThat(workbench.run("goes-down", "--time-limit", "2")).isEqualTo(1);

        browser.open(url + "store/latest/");

        browser.await(() -> browser.all(".chart canvas").size() == 3, "the curves");
        assertThat(browser.one("main").getText()).contains("not valid", "Read ", "add p99").doesNotContain("phase");
    }

    /** Browsers open six connections to a server. */
    @Test
    void showsRunningTestsInAnyNumberOfTabs() throws Exception {
        Path live = Files.createDirectories(directory.resolve("store/g-counter/20260101T000000.000Z"))
                .resolve("live.jsonl");
        Files.writeString(live, "{\"test\": {\"nodes\": [\"n0\"]}}\n");
        Thread test = Fixtures.beside(() -> {
            while (true) {
                Files.writeString(live, SNAPSHOT, StandardOpenOption.APPEND);
                Thread.sleep(500);
            }
        });
        try {
            browser.open(url);
            browser.one(".card").click();
            browser.one(".figures dd");
            String page = browser.script("return location.href").toString();
            browser.inTabs(8, () -> {
                browser.open(page);
                browser.one(".figures dd");
            });
        } finally {
            test.interrupt();
            Await.end(test);
        }
    }

    @Test
    void aTestIsStartedAnotherWaitsAndBothAreCancelled() {
        browser.open(url + "run");
        assertThat(browser.one("input[id='test--rate']").getAttribute("value")).isEqualTo("5");
        start("/no/such/node");
        assertThat(browser.one("[role=alert]").getText()).contains("/no/such/node', and there is no such file");
        assertThat(browser.one("input[id='test--']").getAttribute("value")).isEqualTo("silent");
        start(workbench.bin.toString());
        browser.await(() -> browser.texts("code").toString().startsWith("[test --bin " + workbench.bin + " --"), "one");
        start(Needs.program("cat").toString());
        browser.await(() -> browser.texts("code").size() == 2, "one that waits");
        start(Needs.program("true").toString());
        assertThat(browser.one("[role=alert]").getText()).startsWith("Your command was not started");
        browser.one("section:nth-of-type(2) button").click();
        browser.await(() -> browser.all("section button").size() == 1, "only the first to be left");
        browser.one("section button").click();
        browser.await(() -> browser.all("section button").isEmpty(), "nothing to run any more");
        assertThat(browser.texts("section")).singleElement().asString()
                .contains(workbench.bin.toString(), "It was cancelled.");
        assertThat(directory.resolve("store/latest")).doesNotExist();
    }

    private void awaitState(String state) {
        browser.await(() -> browser.texts(STATE).equals(List.of(state)), "the state " + state);
    }

    private void fill(String field, String text) {
        browser.one("input[id='" + field + "']").clear();
        browser.one("input[id='" + field + "']").sendKeys(text);
    }

    /** Returns a node that shares nothing with the others, so that a test of two is not valid. */
    private static String lonelyNode() {
        Needs.program("python3");
        return Path.of("../src/test/nodes/flawed.py").toAbsolutePath().toString();
    }

    private void startLonelyNodes(int seconds) {
        fill("test--bin", lonelyNode());
        fill("test--node-count", "2");
        fill("test--rate", "50");
        fill("test--time-limit", Integer.toString(seconds));
        fill("test--recovery-time", "0");
        fill("test--", "none");
        browser.all("form.run button").getFirst().click();
    }

    @Test
    void cancellingTheRunningCommandKeepsTheWaitingOneInSight() {
        browser.open(url + "run");
        startLonelyNodes(600);
        browser.one("section button");
        startLonelyNodes(601);
        browser.await(() -> browser.all("section button").size() == 2, "one that waits");

        browser.one("section button").click();

        browser.await(() -> browser.texts(".card").toString().contains("/601 s"), "the progress of the second");
    }

    @Test
    void aRefusedSweepShowsTheReason() throws Exception {
        Files.createDirectories(directory.resolve("store/sweep/taken"));
        browser.open(url + "run");
        fill("sweep--bin", lonelyNode());
        fill("sweep--rate", "50");
        fill("sweep--name", "taken");

        browser.all("form.run button").getLast().click();

        awaitState("failed");
        assertThat(browser.one(".verdict").getText()).contains("exists: go on with --resume");
    }

    /** As with {@code --again}, the directory holds no sweep for a moment. */
    @Test
    void aSweepsPageFollowsItThroughANewStart() throws Exception {
        Path sweep = Files.createDirectories(directory.resolve("store/sweep/mine"));
        Path grid = Files.writeString(sweep.resolve("grid.json"), "{}");
        browser.open(url + "store/sweep/mine/");
        Files.delete(grid);
        browser.await(() -> browser.all(".verdict").isEmpty(), "a plain directory");

        Files.writeString(grid, "{}");
        Files.writeString(sweep.resolve(".pid"), Long.toString(ProcessHandle.current().pid()));

        awaitState("running");
    }

    @Test
    void theRunPageFollowsItsTestAndLeadsToTheResult() {
        browser.open(url + "run");
        startLonelyNodes(600);
        browser.await(() -> browser.texts(".card").toString().contains("/600 s"), "the test's progress");
        browser.one("section button").click();
        awaitState("no results");

        startLonelyNodes(2);
        awaitState("not valid");
        browser.one(By.linkText("Open the result")).click();

        browser.one("iframe.report");
        awaitState("not valid");
    }

    /** The first tab keeps a copy of its form, as a tab in the background does, because that is not refreshed. */
    @Test
    void aTabCancelsNoLaterRun() {
        browser.open(url + "run");
        start(workbench.bin.toString());
        browser.one("section button");
        browser.script("document.body.append(document.querySelector('section form').cloneNode(true))");
        browser.inTabs(1, () -> {
            browser.open(url + "run");
            browser.one("section button").click();
            browser.await(() -> browser.texts(".verdict").toString().contains("cancelled"), "the end of the first");
            start(Needs.program("cat").toString());
            browser.one("section button");
        });
        browser.await(() -> browser.all("section button").isEmpty(), "the first tab to offer no other run");

        browser.one("body > form button").click();

        browser.await(() -> browser.all("body > form").isEmpty(), "the answer");
        browser.open(url + "run");
        assertThat(browser.texts("section form")).singleElement().asString().contains("Running", "cat");
    }

    /** Both submissions reach the server, which a real double click does only at times. */
    @Test
    void aDoubleClickStartsOneRun() {
        browser.open(url + "run");
        fill("test--bin", Needs.program("cat").toString());

        browser.script("""
                const body = new URLSearchParams(new FormData(document.querySelector("form.run")));
                return Promise.all([1, 2].map(() => fetch("/run", {method: "POST", body}))).then(() => true)""");

        browser.open(url + "run");
        assertThat(browser.texts("section")).singleElement().asString().contains("Running");
    }

    private int sweep(String... flags) {
        List<String> arguments = new ArrayList<>(List.of("sweep", "--name", "mine", "--rate", "50",
                "--time-limit", "2", "--recovery-time", "0", "--bin"));
        arguments.addAll(List.of(flags));
        PrintWriter nowhere = new PrintWriter(new StringWriter());
        return Main.commandLine(directory).setOut(nowhere).setErr(nowhere).execute(arguments.toArray(String[]::new));
    }

    @Test
    void aSweepThatFailedSaysWhyUntilItGoesOn() throws Exception {
        Path broken = Files.createFile(directory.resolve("broken"));
        Path node = Programs.write(directory.resolve("node"),
                "#!/bin/sh\n[ ! -e '" + broken + "' ] || exit 7\nexec '" + workbench.bin + "' correct\n");
        assertThat(sweep(node.toString(), "--node-count", "1")).isEqualTo(255);

        browser.open(url);
        assertThat(browser.texts(".runs td").toString()).contains("failed", "exit status 7 before it answered init");
        browser.one(By.linkText("mine")).click();
        awaitState("failed");
        assertThat(browser.one(".verdict").getText()).contains("0 of 1 done", "exit status 7 before it answered init");

        Files.delete(broken);
        sweep(node.toString(), "--node-count", "1", "--resume");
        browser.await(() -> browser.texts(".verdict").toString().contains("1 of 1 done"), "the resumed sweep");
        assertThat(browser.texts(STATE)).doesNotContain("failed");
    }

    @Test
    void aTestOfASweepShowsItsVerdictItsCauseAndAMeasuredRate() {
        assertThat(sweep(lonelyNode(), "--node-count", "2", "--", "none")).isEqualTo(1);

        browser.open(url + "store/sweep/mine/");
        browser.one(".runs a").click();

        browser.one(".chart canvas");
        assertThat(browser.one(".verdict.invalid").getText()).contains("not valid", "final reads are wrong");
        assertThat(browser.one("pre").getText()).contains("read_ok");
        List<String> first = browser.strings("""
                const curve = JSON.parse(document.querySelector(".chart").dataset.curves).series[0];
                return [String(curve.x[0] >= 1 || curve.x[0] >= 0.5 && curve.y[0] > 0)]""");
        assertThat(first).as("whether the first rate is of a whole window").containsExactly("true");
    }

    /** Returns the live file of a test that seems to run for the next hour. */
    private Path openRunningTest() throws Exception {
        Path live = Files.createDirectories(directory.resolve("store/g-counter/x")).resolve("live.jsonl");
        Files.writeString(live, "{\"test\": {\"nodes\": [\"n0\"]}}\n" + SNAPSHOT);
        Files.setLastModifiedTime(live, FileTime.from(Instant.now().plusSeconds(3600)));
        browser.open(url + "test/g-counter/x");
        awaitState("running");
        return live;
    }

    @Test
    void aTestThatWasStoppedIsFollowedWhenItGoesOn() throws Exception {
        Path live = openRunningTest();
        WebElement drawing = browser.one(".chart canvas");

        Files.setLastModifiedTime(live, FileTime.from(Instant.now().minusSeconds(60)));
        awaitState("no results");
        Files.writeString(live, SNAPSHOT.replace("\"rate\": 1", "\"rate\": 77"), StandardOpenOption.APPEND);
        Files.setLastModifiedTime(live, FileTime.from(Instant.now().plusSeconds(3600)));

        awaitState("running");
        assertThat(browser.texts(".figures dd")).contains("77/s");
        assertThat(browser.one(".chart canvas")).as("the chart, which is not drawn anew").isEqualTo(drawing);
    }

    @Test
    void aPageSaysThatItHasLostTheServerAndFindsItAgain() throws Exception {
        openRunningTest();

        server.interrupt();
        Await.end(server);
        browser.await(() -> browser.one("#lost").isDisplayed(), "the notice");
        assertThat(browser.one("body").getText()).contains("lost the server").doesNotContain("running");

        startServer(URI.create(url).getPort());
        browser.await(() -> !browser.one("#lost").isDisplayed(), "the server");
        assertThat(browser.one("body").getText()).contains("running");
        assertThat(browser.complaints()).allMatch(complaint -> complaint.contains("net::ERR_"));
    }

    @Test
    void aPhoneShowsEachVerdictWithoutScrollingSideways() throws Exception {
        stored("20260101T000000.000Z", "false", 300, 7);
        Path sweep = Files.createDirectories(directory.resolve("store/sweep/" + "a-long-name-".repeat(5)));
        Files.writeString(sweep.resolve("grid.json"), "{}");
        Files.writeString(sweep.resolve(".failure"), "It has failed for a reason that takes more than a line to say.");
        browser.size(375, 700);

        browser.open(url);

        assertThat(browser.strings("""
                return [...document.querySelectorAll("td.state, td .state")]
                    .filter(one => one.getBoundingClientRect().right <= 375).map(one => one.innerText)"""))
                .containsExactly("not valid", "failed");
    }

    /** The node never answers. */
    private void start(String bin) {
        fill("test--bin", bin);
        fill("test--", "silent");
        browser.all("form.run button").get(0).click();
    }

    @Test
    void pagesKeepTheChosenThemeAndFitAPhone() throws Exception {
        stored("20260101T000000.000Z", "true", 300, 7);
        browser.prefer("dark");
        browser.open(url);
        String background = "return getComputedStyle(document.body).backgroundColor";
        assertThat(browser.script(background)).isEqualTo("rgb(20, 24, 29)");
        browser.one("#theme").click();
        assertThat(browser.script(background)).isEqualTo("rgb(255, 255, 255)");
        browser.open(url + "run");
        assertThat(browser.script(background)).isEqualTo("rgb(255, 255, 255)");
        browser.script("localStorage.clear()");
        for (String page : List.of("", "run", "test/g-counter/20260101T000000.000Z")) {
            browser.size(375, 700);
            browser.open(url + page);
            assertThat(browser.script("return document.documentElement.scrollWidth")).as(page).isEqualTo(375L);
        }
    }

    @Test
    void nothingThatANodeOrAFileSaysIsRun() throws Exception {
        assertThat(workbench.run("prints-script", "--time-limit", "1", "--report")).isZero();
        Path hostile = stored("<img src=x onerror=document.title='ran'>", "true", 1, 1);
        Files.writeString(hostile.resolve("<script>document.title='ran'<"), "x");
        Files.writeString(hostile.resolve("page.html"), "<script>document.title='ran'</script><p>page</p>");
        Files.writeString(hostile.resolve("live.jsonl"), """
                {"test": {"nodes": ["<script>document.title='ran'"]}}
                {"seconds": 1, "total": 2, "ok": 1, "fail": 0, "info": 0, "rate": 1, "p50": 1, "p99": 1, "lags": [1],\
                 "phase": "", "faults": "<img src=x onerror=document.title='ran'>"}
                {"end": true}
                """);
        browser.open(url);
        browser.await(() -> browser.texts("td a").toString().contains("<img src=x"), "the name as text");
        browser.one("a[href*='onerror']").click();
        browser.await(() -> browser.texts("ul.files").toString().contains("<script>document"), "the file's name");
        browser.await(() -> browser.texts("ol.faults li").toString().contains("<img src=x"), "the fault's name");
        assertThat(browser.title()).doesNotStartWith("ran");
        browser.open(url + "store/latest/node-logs/n0.log");
        assertThat(browser.texts("body").toString()).contains("<script>document.title='ran'</script>");
        browser.open(url + "store/latest/report.html");
        assertThat(browser.title()).isEqualTo("A test of a grow-only counter");
        assertThat(browser.complaints()).isEmpty();
        browser.open(url + "store/g-counter/" + "%3Cimg%20src=x%20onerror=document.title='ran'%3E/page.html");
        assertThat(browser.texts("p")).containsExactly("page");
        assertThat(browser.title()).isNotEqualTo("ran");
        assertThat(browser.complaints()).singleElement().asString().contains("script");
    }
}
