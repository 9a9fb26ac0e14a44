package gcounter.maelstrom.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.document.Browser;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens a sweep's report in Chromium. */
@Thorough
class SweepPageIT {
    @TempDir
    private static Path directory;

    private static Browser browser;
    private static Path report;

    @BeforeAll
    static void writePageAndStartBrowser() throws IOException {
        browser = new Browser(directory.resolve("profile"));
        SampleSweep.write(directory.resolve("sweep"));
        report = directory.resolve("sweep/report.html");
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
        browser.openReport(report, width, scheme);
        assertThat(browser.flaws()).isEmpty();
    }

    @Test
    void aSweepsPlotTellsColdFromWarm() {
        browser.openReport(report, 1280, "light");
        assertThat(browser.one("figure").getText()).contains("while cold", "once warm");
    }
}
