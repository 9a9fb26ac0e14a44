package gcounter.maelstrom.web;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.document.text.Html;
import gcounter.maelstrom.report.ResultFigure;
import gcounter.maelstrom.web.Entry.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestIndexTest {
    private static final String RESULTS = """
            {"valid?": %s, "workload": {"acceptable": [[1, 2], [3, 4]], "valid?": false},
             "rate": {"asked": 10.0, "achieved": 9.5}, "faults": [{"fault": "kill"}, {"fault": "kill"}],
             "latency": {"add": {"count": 3, "p50": 1.5, "p99": 2.5}}, "net": {"servers": {"msgs-per-op": 3.0}},
             "test": {"bin": "/a/node", "arguments": ["--fast"], "nodes": ["n0", "n1"], "seed": 7}}
            """;

    @TempDir
    private Path root;

    private Path test(String name, String results) throws Exception {
        Path test = Files.createDirectories(root.resolve("g-counter").resolve(name));
        Files.writeString(test.resolve("results.json"), results);
        return test;
    }

    private Entry only() {
        return new TestIndex(root).entries().get(0);
    }

    private static void age(Path file) throws Exception {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofMinutes(1))));
    }

    @Test
    void aTestIsReadAsFarAsItIsShown() throws Exception {
        test("20260102T030405.678Z", RESULTS.formatted("true"));
        Entry entry = only();
        assertThat(entry).extracting(Entry::path, Entry::time, Entry::state, Entry::node,
                one -> one.figure(ResultFigure.THROUGHPUT), one -> one.figure(ResultFigure.ADD_P99), Entry::faults,
                one -> one.figure(ResultFigure.MESSAGES)).containsExactly("g-counter/20260102T030405.678Z",
                "2026-01-02 03:04:05", State.VALID, "node --fast", 9.5, 2.5, "2 kill", 3.0);
        assertThat(entry.options()).containsEntry("nodes", "2");
    }

    @Test
    void showsTestsThatMaelstromStored() throws Exception {
        Path test = Files.createDirectories(root.resolve("g-counter/20260102T030405.678Z"));
        Files.writeString(test.resolve("results.edn"), "{:stats {:count 3}, :net {:servers {:msgs-per-op 0.5}},"
                + " :workload {:valid? true}, :valid? true}");
        assertThat(only()).extracting(Entry::state, one -> one.figure(ResultFigure.MESSAGES))
                .containsExactly(State.VALID, 0.5);
    }

    @Test
    void marksDamagedAndUnfinishedTests() throws Exception {
        test("a", RESULTS.formatted("true").substring(0, 100));
        assertThat(only()).extracting(Entry::state, Entry::remark).containsExactly(State.DAMAGED,
                "results.json ends early or is not JSON, as its line 2 shows");
        test("a", "[1]");
        assertThat(only().remark()).isEqualTo("results.json does not hold a test's results");
        test("a", "");
        assertThat(only().state()).isEqualTo(State.DAMAGED);
        Path test = root.resolve("g-counter/a");
        Files.delete(test.resolve("results.json"));
        Files.writeString(test.resolve("live.jsonl"), "{\"test\": {\"bin\": \"/a/node\"}}\n{\"seconds\":");
        assertThat(only()).extracting(Entry::state, Entry::node).containsExactly(State.RUNNING, "node");
        Files.writeString(test.resolve("live.jsonl"), "{\"test\": {\"bin\": \"/a/node\"}}\n{\"end\": \"No node.\"}\n");
        assertThat(only()).extracting(Entry::state, Entry::remark).containsExactly(State.FAILED, "No node.");
        Files.writeString(test.resolve("live.jsonl"), "{\"test\": {}}\n");
        age(test.resolve("live.jsonl"));
        assertThat(only()).extracting(Entry::state, Entry::remark)
                .containsExactly(State.NO_RESULTS, "it was interrupted");
    }

    @Test
    void rereadsAChangedTestAndDropsADeletedOne() throws Exception {
        Path test = test("a", RESULTS.formatted("true"));
        TestIndex store = new TestIndex(root);
        assertThat(store.entries().get(0).state()).isEqualTo(State.VALID);
        age(test("a", RESULTS.formatted("false")).resolve("results.json"));
        assertThat(store.entries().get(0).state()).isEqualTo(State.INVALID);
        Files.delete(test.resolve("results.json"));
        Files.delete(test);
        assertThat(store.entries()).isEmpty();
    }

    @Test
    void linksAndOtherRunsAreNoTests() throws Exception {
        Path test = test("a", RESULTS.formatted("true"));
        Files.createSymbolicLink(root.resolve("g-counter/latest"), test);
        Files.createSymbolicLink(root.resolve("latest"), root.resolve("g-counter"));
        Files.createDirectories(root.resolve("sweep/x"));
        Files.createDirectories(root.resolve("bench/x"));
        assertThat(new TestIndex(root).entries()).hasSize(1);
        assertThat(new TestIndex(root.resolve("none")).entries()).isEmpty();
    }

    @Test
    void aCurveOfManyIsDrawnWithFewPoints() {
        assertThat(Sparkline.of(new double[] {1})).isEqualTo(Html.NONE);
        assertThat(Sparkline.of(new double[] {0, 10}).text()).contains("10 at most", "points=\"1.5,20.5 94.5,1.5\"");
        assertThat(Sparkline.of(IntStream.range(0, 10_000).asDoubleStream().toArray()).text()).hasSizeLessThan(900);
    }

    @ParameterizedTest
    @CsvSource({"loss, 1", "duplicate, 0", "latency, 1", "latency+7, 1", "latency%3D0, 2", "nemesis%3Dnone, 2"})
    void aFilterMatchesOnlyTheOptionsThatSetATestApart(String filter, int found) throws Exception {
        String results = """
                {"valid?": true, "test": {"nemesis": [%s], "loss": %s, "duplicate": 0.1, "latency": %s}}""";
        test("a", results.formatted("\"loss\"", 0.3, 0));
        test("b", results.formatted("", 0.1, 0));
        test("c", results.formatted("", 0.2, 7));

        assertThat(new ListView(new TestIndex(root), Query.of("q=" + filter)).html().text())
                .contains(found + " of 3 tests");
    }

    @Test
    void manyAreSortedThenShownPageByPage() throws Exception {
        for (int i = 0; i < 450; i++) {
            test("t" + i, "{\"valid?\": %s, \"rate\": {\"asked\": %s}, \"test\": {\"bin\": \"/a/node\"}}"
                    .formatted(i % 3 > 0, i));
        }
        String html = new ListView(new TestIndex(root), Query.of("q=not+valid&sort=asked&page=2")).html().text();
        assertThat(html).contains("150 of 450 tests, page 2 of 2").contains("g-counter/t0\"")
                .doesNotContain("g-counter/t447\"");
    }
}
