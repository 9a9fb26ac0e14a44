package gcounter.bench.tool.report;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.ComparedResults;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Sample;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.QualityGate;
import gcounter.lab.document.Browser;
import gcounter.lab.experiment.Stacks;
import gcounter.lab.profile.Profile;
import gcounter.lab.run.RunDirectory;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;

/** Opens each kind of report in Chromium. */
@Thorough
class ReportBrowserIT {
    private static final List<String> PAGES =
            List.of("full/report.html", "experiment/report.html", "comparison.html", "scale/report.html");

    @TempDir
    private static Path directory;

    private static Browser browser;

    @BeforeAll
    static void writePagesAndStartBrowser() throws IOException {
        browser = new Browser(directory.resolve("profile"));
        Results committed = Results.read(Path.of("results"));
        BenchReport.write(committed, Criteria.USUAL, directory.resolve("full"));
        BenchReport.write(new Sample(1, 0.05).variant("before", 100_000).variant("now", 630_000)
                .variant("--read fresh --flusher thread --idle yield", 9_000).results(directory.resolve("a.json")),
                Criteria.USUAL, directory.resolve("experiment"));
        String json = Files.readString(Path.of("results", Results.FILE)).replace("ops/s", "ops/ms");
        Results faster = Results.read(Files.writeString(directory.resolve("faster.json"), json));
        new BenchReport(ComparedResults.of(committed, faster, Sample.FIVE_PERCENT), List.of(), false)
                .writeComparison(directory);
        Sample scale = new Sample(1, 0.05);
        for (int handlers = 1; handlers <= 30; handlers++) {
            scale.oneMethod("lock", handlers, 40).oneMethod("node", handlers, 10.0 * handlers);
        }
        BenchReport.write(scale.results(directory.resolve("b.json")), new Criteria("path", QualityGate.USUAL),
                directory.resolve("scale"));
    }

    @AfterAll
    static void stopBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"1280, light", "1280, dark", "390, light", "390, dark"})
    void nothingIsCutOffOrWrapped(int width, String scheme) {
        for (String page : PAGES) {
            browser.openReport(directory.resolve(page), width, scheme);
            assertThat(browser.flaws()).as(page).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1280, 390})
    void theContentsLeaveThePlotOnTheFirstScreenAndLeadToASection(int width) {
        browser.openReport(directory.resolve("full/report.html"), width, "light");
        assertThat(browser.one("figure").getRect().getY()).isLessThan(600);

        browser.one("summary").click();
        browser.one(By.partialLinkText("Batching")).click();
        assertThat(browser.one("h2:target").getText()).startsWith("Batching");
    }

    @Test
    void aPhoneShowsTheChangeOfEachFunction() throws IOException {
        Path run = Files.createDirectory(directory.resolve("profiled"));
        Results results = new Sample(1, 0.05).variant("before", 100_000)
                .variant("--read fresh --flusher thread --idle yield", 9_000).results(run.resolve("a.json"));
        Stacks stacks = new Stacks(Map.of("p/VarHandleByteArrayAsLongs$ArrayHandle.compareAndExchange_[j]", 1.0));
        for (Score score : results.scores()) {
            stacks.draw("", run.resolve(RunDirectory.FLAME_GRAPHS).resolve(Profile.cpu.file(score.key().fileName())));
        }
        BenchReport.write(results, Criteria.USUAL, run);

        browser.openReport(run.resolve("report.html"), 390, "light");

        Rectangle change = browser.one(By.xpath("//th[.='change']")).getRect();
        assertThat(change.getX() + change.getWidth()).isLessThanOrEqualTo(390);
        assertThat(browser.flaws()).isEmpty();
    }

    @Test
    void aTableIsSortedByValueAndCopiedWithTabs() {
        browser.openReport(directory.resolve("experiment/report.html"), 1280, "light");
        browser.one(By.xpath("//th/button[.='mean']")).click();
        assertThat(browser.one(By.cssSelector("tbody")).getText())
                .containsSubsequence("speed --read", "speed before", "speed now");
        browser.one(By.xpath("//th/button[.='ratio']")).click();
        browser.one(By.xpath("//th/button[.='ratio']")).click();
        browser.one(By.cssSelector(".copy")).click();
        browser.script("document.body.append(document.createElement('textarea'))");
        WebElement sheet = browser.one(By.tagName("textarea"));
        sheet.sendKeys(Keys.chord(Keys.SHIFT, Keys.INSERT));
        assertThat(sheet.getDomProperty("value")).startsWith("quantity\toptions\t").containsPattern("\t6\\d{5}\tops/s")
                .containsSubsequence("), better", "), worse", "speed\tbefore").contains("\t'--read");
    }
}
