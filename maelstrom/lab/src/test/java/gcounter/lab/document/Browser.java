package gcounter.lab.document;

import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Chromium without a window. Where it is not installed, the test that asks for one is skipped. */
public final class Browser implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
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
              const mayWrap = innerWidth < 700 && !cell.matches("td.n");
              check(mayWrap || range.getBoundingClientRect().height < 30, "wrapped", cell);
            }
            for (const table of all(".data table")) {
              const lefts = all("td [data-order], td.n", table).map(number => number.getBoundingClientRect().left);
              check(!lefts.length || lefts.some(left => left + 50 < innerWidth), "no number in sight", table);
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

    private final ChromeDriver driver;

    /** @param profile a fresh directory */
    public Browser(Path profile) {
        File chromium = Needs.program("chromium").toFile();
        File chromedriver = Needs.program("chromedriver").toFile();
        ChromeOptions options = new ChromeOptions();
        options.setBinary(chromium);
        options.addArguments("--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run",
                "--disable-background-networking", "--disable-component-update", "--disable-sync",
                "--disable-dev-shm-usage", "--hide-scrollbars", "--window-size=1400,900",
                "--user-data-dir=" + profile, "about:blank");
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        logs.enable(LogType.PERFORMANCE, Level.ALL);
        options.setCapability("goog:loggingPrefs", logs);
        driver = new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(chromedriver)
                .usingAnyFreePort().build(), options);
    }

    /** Returns when the page has loaded. On a busy machine, the driver alone may return before that. */
    public void open(String url) {
        driver.get(url);
        await(() -> "complete".equals(script("return document.readyState")), "the page to load");
    }

    /** Does the work in one new tab after the other. They all stay open until the last has done it. */
    public void inTabs(int tabs, Runnable work) {
        String first = driver.getWindowHandle();
        for (int i = 0; i < tabs; i++) {
            driver.switchTo().newWindow(WindowType.TAB);
            work.run();
        }
        driver.getWindowHandles().stream().filter(tab -> !tab.equals(first))
                .forEach(tab -> driver.switchTo().window(tab).close());
        driver.switchTo().window(first);
    }

    public WebElement one(String css) {
        List<WebElement> found = new ArrayList<>();
        await(() -> found.addAll(all(css)), css);
        return found.get(0);
    }

    public List<WebElement> all(String css) {
        return driver.findElements(By.cssSelector(css));
    }

    /** The text of all that match; one that goes away meanwhile is looked for again. */
    public List<String> texts(String css) {
        return strings("return [...document.querySelectorAll(arguments[0])].map(one => one.innerText)", css);
    }

    @SuppressWarnings("unchecked") // what a script answers has no type
    public List<String> strings(String script, Object... arguments) {
        return (List<String>) driver.executeScript(script, arguments);
    }

    public Object script(String script) {
        return driver.executeScript(script);
    }

    public String title() {
        return driver.getTitle();
    }

    public void insideFrame(Runnable work) {
        driver.switchTo().frame(one("iframe"));
        work.run();
        driver.switchTo().defaultContent();
    }

    public void prefer(String scheme) {
        driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features",
                List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    public void size(int width, int height) {
        driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", true));
    }

    public void window(int width, int height) {
        driver.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        driver.manage().window().setSize(new Dimension(width, height));
    }

    /** Opens a stored report on a screen of this width, in the colour scheme {@code light} or {@code dark}. */
    public void openReport(Path report, int width, String scheme) {
        driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
        prefer(scheme);
        open(report.toUri().toString());
    }

    /** Returns a line for each flaw in the layout of the open report. */
    public String flaws() {
        return (String) script(FLAWS);
    }

    public WebElement one(By locator) {
        return driver.findElement(locator);
    }

    /** The element that has the focus. */
    public WebElement active() {
        return driver.switchTo().activeElement();
    }

    public void await(BooleanSupplier condition, String what) {
        Await.until(what, condition::getAsBoolean, driver::getPageSource);
    }

    /** What a script complained of, or a policy forbade. */
    public List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream().map(LogEntry::toString).toList();
    }

    /** Where requests went to since this was last asked, by their beginnings. */
    public List<String> requests() throws Exception {
        List<String> urls = new ArrayList<>();
        for (LogEntry entry : driver.manage().logs().get(LogType.PERFORMANCE)) {
            JsonNode message = JSON.readTree(entry.getMessage()).path("message");
            if (message.path("method").asString().equals("Network.requestWillBeSent")) {
                urls.add(message.path("params").path("request").path("url").asString());
            }
        }
        return urls;
    }

    @Override
    public void close() {
        driver.quit();
    }
}
