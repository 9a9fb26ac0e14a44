package gcounter.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.results.Criteria;
import gcounter.bench.results.Regressions;
import gcounter.bench.results.Results;
import gcounter.bench.results.Sample;
import gcounter.bench.sweep.SampleSweep;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** Opens each kind of report in Chromium. Skipped without Chromium, unless {@code CHROMIUM_REQUIRED} is set. */
class ReportBrowserIT {
    private static final String MISSING = "chromium and chromedriver are not on the PATH";
    private static final List<String> PAGES = List.of("full/report.html", "experiment/report.html", "comparison.html",
            "sweep/report.html");
    /** Returns a line for each flaw in the layout. */
    private static final String FLAWS = """
            const all = (css, within = document) => [...within.querySelectorAll(css)];
            all("details").forEach(details => details.open = true);
            const flaws = performance.getEntriesByType("resource").map(request => "loads " + request.name);
            const check = (holds, flaw, element) => holds || flaws.push(flaw + ": " + element.textContent.slice(0, 80));
            const fits = element => element.scrollWidth <= element.clientWidth + 1;
            all("html, figure, td, th").forEach(element => check(fits(element), "too wide", element));
            all(".table").forEach(table =>
              check(fits(table) || innerWidth < 700 && getComputedStyle(table).overflowX === "auto", "cut off", table));
            for (const cell of all(".data td, .data:not(:has(.links)) th")) {
              const range = new Range();
              range.selectNodeContents(cell);
              check(range.getBoundingClientRect().height < 30, "wrapped", cell);
            }
            const drawings = all("svg").filter(svg => svg.checkVisibility());
            check(drawings.length > 0 && all(".data td").length > 0, "no plot or no table", document.body);
            for (const svg of drawings) {
              const frame = svg.getBoundingClientRect();
              check(getComputedStyle(svg).backgroundColor === getComputedStyle(document.body).backgroundColor,
                "another background than the page", svg);
              const texts = all("text", svg).filter(text => text.textContent);
              const boxes = texts.map(text => text.getBoundingClientRect());
              boxes.forEach((box, i) => {
                check(box.left >= frame.left && box.right <= frame.right && box.bottom <= frame.bottom, "cut off",
                  texts[i]);
                check(box.height >= 11, "too small", texts[i]);
                check(boxes.slice(0, i).every(other => other.right <= box.left || box.right <= other.left
                  || Math.abs(box.top - other.top) > 10), "overlaps", texts[i]);
              });
            }
            return flaws.join("\\n");
            """;

    @TempDir
    private static Path directory;

    private static ChromeDriver browser;

    @BeforeAll
    static void writePagesAndStartBrowser() throws IOException {
        ChromeOptions options = new ChromeOptions().setBinary(find("chromium")).addArguments("--headless",
                "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--disable-background-networking",
                "--disable-component-update", "--hide-scrollbars");
        browser = new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(find("chromedriver"))
                .usingAnyFreePort().build(), options);
        SampleSweep.write(directory.resolve("sweep"));
        Results committed = Results.read(Path.of("results"));
        BenchReport.write(committed, Criteria.USUAL, directory.resolve("full"));
        BenchReport.write(new Sample(1, 0.05).variant("before", 100_000).variant("now", 630_000)
                .variant("--read fresh --flusher thread --idle yield", 9_000).results(directory.resolve("a.json")),
                Criteria.USUAL, directory.resolve("experiment"));
        String json = Files.readString(Path.of("results", Results.FILE)).replace("ops/s", "ops/ms");
        Results faster = Results.read(Files.writeString(directory.resolve("faster.json"), json));
        new RegressionReport(new Regressions(committed, faster, Sample.FIVE_PERCENT)).page(directory, directory)
                .write(directory.resolve("comparison.html"));
    }

    private static File find(String program) {
        Optional<File> found = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(path -> new File(path, program)).filter(File::canExecute).findFirst();
        Assumptions.assumeTrue(found.isPresent() || System.getenv("CHROMIUM_REQUIRED") != null, MISSING);
        return found.orElseThrow(() -> new AssertionError(MISSING));
    }

    @AfterAll
    static void stopBrowser() {
        if (browser != null) {
            browser.quit();
        }
    }

    private static void open(String page, int width, String scheme) {
        browser.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
        browser.executeCdpCommand("Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
        browser.get(directory.resolve(page).toUri().toString());
    }

    @ParameterizedTest
    @CsvSource({"1280, light", "1280, dark", "390, light", "390, dark"})
    void nothingIsCutOffOrWrapped(int width, String scheme) {
        for (String page : PAGES) {
            open(page, width, scheme);
            assertThat(browser.executeScript(FLAWS)).as(page).isEqualTo("");
        }
    }

    @Test
    void aSweepsPlotTellsColdFromWarm() {
        open("sweep/report.html", 1280, "light");
        assertThat(browser.findElement(By.tagName("figure")).getText()).contains("cold node CPU", "warm node CPU");
    }

    @Test
    void aTableIsSortedByValueAndCopiedWithTabs() {
        open("experiment/report.html", 1280, "light");
        browser.findElement(By.xpath("//th/button[.='mean']")).click();
        assertThat(browser.findElement(By.cssSelector("tbody")).getText())
                .containsSubsequence("speed --read", "speed before", "speed now");
        browser.findElement(By.xpath("//th/button[.='it is']")).click();
        browser.findElement(By.xpath("//th/button[.='it is']")).click();
        browser.findElement(By.cssSelector(".copy")).click();
        browser.executeScript("document.body.append(document.createElement('textarea'))");
        WebElement sheet = browser.findElement(By.tagName("textarea"));
        sheet.sendKeys(Keys.chord(Keys.SHIFT, Keys.INSERT));
        assertThat(sheet.getDomProperty("value")).startsWith("figure\toptions\t").containsPattern("\t6\\d{5}\tops/s")
                .containsSubsequence("× better", "× worse", "speed\tbefore");
    }
}
