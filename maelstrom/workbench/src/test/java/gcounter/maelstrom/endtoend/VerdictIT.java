package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.results.ErrorCount;
import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests the verdicts on real processes, each with a different mistake. */
@Execution(ExecutionMode.CONCURRENT)
class VerdictIT extends WorkbenchTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    @Thorough
    void aNodeThatCountsIsValid() throws Exception {
        assertThat(workbench.run("correct", "--nemesis", "partition", "--nemesis-interval", "0.3", "--latency",
                "10",
                "--latency-dist", "exponential", "--availability", "total", "--seed", "3")).isZero();
        JsonNode results = workbench.results();
        assertThat(results.path("valid?").booleanValue()).isTrue();
        JsonNode stats = results.path("stats");
        assertThat(stats.path("count").intValue()).isBetween(5, 350);
        assertThat(stats.path("ok-count")).isEqualTo(stats.path("count"));
        assertThat(stats.path("by-f").path("add").path("count").intValue()
                + stats.path("by-f").path("read").path("count").intValue())
                .isEqualTo(stats.path("count").intValue());
        assertThat(results.path("workload").path("final-reads")).hasSize(2);
        assertThat(results.path("workload").path("acceptable")).hasSize(1);
        assertThat(results.path("workload").path("errors")).isEmpty();
        assertThat(results.path("availability").path("ok-fraction").doubleValue()).isEqualTo(1);
        JsonNode net = results.path("net");
        int operations = stats.path("count").intValue();
        assertThat(net.path("clients").path("msg-count").intValue()).isEqualTo(2 * operations + 4);
        assertThat(net.path("servers").path("send-count").intValue())
                .isGreaterThan(net.path("servers").path("recv-count").intValue());
        assertThat(net.path("all").path("msgs-per-op").doubleValue()).isGreaterThan(2);
        assertThat(results.path("latency").path("add").path("p99").doubleValue()).isPositive();
        JsonNode cpu = results.path("node-cpu");
        if (Needs.isLinux()) {
            assertThat(cpu.path("nodes").path("n1").path("seconds").doubleValue()).isPositive()
                    .isLessThan(cpu.path("seconds").doubleValue());
            assertThat(workbench.out.toString()).contains(" µs for each operation, ");
        }
        assertThat(workbench.out.toString()).contains("node CPU").doesNotContain("\"valid?\"");
        assertThat(results.path("faults")).isNotEmpty();
        assertThat(results.path("test").path("seed").isIntegralNumber()).isTrue();
        assertThat(results.path("version").asString()).isNotEmpty();
        assertThat(workbench.verdict()).startsWith("Valid:");
        assertThat(workbench.store().resolve("node-logs/n0.log")).exists();
        assertThat(Files.readAllLines(workbench.store().resolve("history.jsonl"))).hasSize(operations);
    }

    @Test
    @Thorough
    void theEndFitsATerminalAndLeadsToTheFirstViolation() throws Exception {
        assertThat(workbench.run("goes-down", "--report")).isEqualTo(1);
        List<String> lines = workbench.out.toString().lines().toList();
        assertThat(lines).hasSizeLessThanOrEqualTo(25 + 12).first().asString().startsWith("Not valid: ");
        assertThat(lines.stream().filter(line -> !line.matches("(results|report|) .*"))).allMatch(
                line -> line.length() <= 80);
        assertThat(workbench.out.toString()).containsSubsequence("operations", " ok, ", "rate", "adds", "p99",
                "messages", "faults      none", "to draw it  maelstrom/maelstrom lamport store/latest --cause",
                "report ");
    }

    @Test
    @Thorough
    void anErrorWithoutACodeIsQuotedWithWhatItLacks() {
        workbench.runOnce("omits-code", "--time-limit", "1");

        assertThat(workbench.out.toString().replaceAll("\\s+", " "))
                .containsSubsequence("malformed reply", "\"code\" is missing", "\"text\":\"too slow\"");
    }

    @Test
    @Thorough
    void theSummaryCountsEvenTheErrorsThatAreNotStored() throws Exception {
        workbench.runOnce("varies-errors", "--time-limit", "4", "--report");

        JsonNode stored = workbench.results().path("errors");
        long shown = stored.valueStream().limit(3).mapToLong(error -> error.path("count").longValue()).sum();
        long others = workbench.results().at("/stats/info-count").longValue() - shown;
        assertThat(stored).hasSize(ErrorCount.MOST_STORED);
        assertThat(workbench.out.toString()).containsPattern(" and " + others + " more errors of \\d+ other kinds");
        assertThat(workbench.store().resolve("report.html")).content().contains("the 10 most frequent kinds");
    }

    @Test
    @Thorough
    void allResultsArePrintedWhenAskedFor() {
        assertThat(workbench.run("correct", "--print-results", "--time-limit", "1")).isZero();
        assertThat(workbench.out.toString()).startsWith("{").containsSubsequence("\"valid?\" : true", "\nValid: ");
    }

    @Test
    @Thorough
    void givesTheVerdictWhenNothingCanBeStored() {
        assertThat(workbench.run("moves-store", "--time-limit", "1")).isZero();
        assertThat(workbench.verdict()).startsWith("Valid:");
        assertThat(workbench.err.toString()).contains("Not everything could be stored: ");
    }

    @Test
    @Thorough
    void givesTheVerdictWhenLatestIsADirectory() throws Exception {
        Files.createDirectories(directory.resolve("store/latest/copied"));
        assertThat(workbench.run("correct", "--time-limit", "1")).isZero();
        assertThat(workbench.verdict()).startsWith("Valid:");
        assertThat(workbench.err.toString()).contains("latest' is a directory and not a link: remove it.");
    }

    @Test
    @Thorough
    void latestLeadsToATestThatFailed() throws Exception {
        assertThat(workbench.run("correct", "--time-limit", "1")).isZero();
        assertThat(workbench.run("dies-at-start")).isEqualTo(255);
        assertThat(workbench.store().resolve("results.json")).doesNotExist();
        assertThat(workbench.store().resolve("jepsen.log")).content().contains("before it answered init.");
        assertThat(workbench.err.toString()).containsPattern("stderr, from .*node-logs.n\\d\\.log:");
    }

    /** Scripts that read Maelstrom's files and last line work with the workbench too. */
    @Test
    @Thorough
    void leavesTheFilesOfMaelstrom() throws Exception {
        assertThat(workbench.run("correct", "--nemesis", "partition", "--nemesis-interval", "0.3")).isZero();
        assertThat(workbench.store().resolve("results.edn")).content().startsWith("{:")
                .contains("\n :stats {:valid? true,").endsWith("\n :valid? true}\n");
        assertThat(workbench.store().resolve("jepsen.log")).content()
                .containsPattern("\\d,\\d{3}\\{GMT}\tINFO\t"
                        + "\\[jepsen worker \\d+] jepsen.util: \\d+\t:ok\t:read\t\\d+\n")
                .containsSubsequence("\t:start-partition\t", "\t:stop-partition\t", "\n :valid? true}\n",
                        "\nValid: 2 final reads agree").endsWith("\nEverything looks good! ヽ(‘ー`)ノ\n");
        assertThat(workbench.out.toString()).endsWith("\nEverything looks good! ヽ(‘ー`)ノ\n");
        assertThat(workbench.run("loses")).isEqualTo(1);
        assertThat(workbench.store().resolve("results.edn")).content().endsWith("\n :valid? false}\n");
        assertThat(workbench.out.toString()).endsWith("\nAnalysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻\n");
    }

    @Test
    @Thorough
    void anAddThatIsLostIsFound() throws Exception {
        assertThat(workbench.run("loses")).isEqualTo(1);
        assertThat(workbench.results().path("valid?").booleanValue()).isFalse();
        assertThat(workbench.results().path("workload").path("errors")).hasSize(2);
        assertThat(workbench.verdict()).startsWith("Not valid:").contains("final reads");
    }

    @Test
    @Thorough
    void anAddThatIsCountedTwiceIsFound() {
        assertThat(workbench.run("doubles")).isEqualTo(1);
        assertThat(workbench.verdict()).startsWith("Not valid:").contains("final reads");
    }

    @Test
    void nodesThatNeverConvergeAreFound() {
        assertThat(workbench.runOnce("diverges")).isEqualTo(1);
        assertThat(workbench.verdict()).startsWith("Not valid:").contains("final reads");
    }

    @Test
    @Thorough
    void anAddThatIsRefusedAndDoneAllTheSameIsFound() throws Exception {
        assertThat(workbench.run("lies")).isEqualTo(1);
        assertThat(workbench.results().path("stats").path("fail-count").intValue()).isPositive();
        assertThat(workbench.verdict()).startsWith("Not valid:").contains("final reads");
    }

    @Test
    @Thorough
    void withoutAFinalReadThereIsNoVerdict() throws Exception {
        assertThat(workbench.run("falls-silent")).isEqualTo(2);
        assertThat(workbench.results().path("valid?").stringValue()).isEqualTo("unknown");
        assertThat(workbench.verdict()).startsWith("Can't tell:").contains("final read");
    }

    @Test
    void withoutAnAddThereIsNoVerdict() throws Exception {
        assertThat(workbench.runOnce("correct", "--rate", "0", "--time-limit", "1")).isEqualTo(2);
        assertThat(workbench.results().path("stats").path("count").intValue()).isEqualTo(2);
        assertThat(workbench.verdict()).startsWith("Can't tell:").contains("No add");
    }

    @Test
    @Thorough
    void tooLittleAvailabilityIsInvalid() {
        assertThat(workbench.run("falls-silent", "--availability", "0.9")).isEqualTo(1);
        assertThat(workbench.verdict()).startsWith("Not valid:").contains("--availability");
    }

    @Test
    @Thorough
    void linesThatAreNoMessagesAreCountedAndForgiven() throws Exception {
        assertThat(workbench.run("chatters")).isZero();
        assertThat(workbench.results().path("nodes").path("unparsable-lines").intValue()).isGreaterThan(5);
        assertThat(workbench.err.toString().lines().filter(line -> line.contains("by the way"))).hasSize(5);
        assertThat(workbench.out.toString()).contains("Maelstrom would have stopped listening");
    }

    @Test
    @Thorough
    void aNodeThatDiesInTheMiddleEndsTheTest() throws Exception {
        assertThat(workbench.run("dies-later", "--time-limit", "30")).isEqualTo(1);
        assertThat(workbench.verdict()).startsWith("Not valid:").contains("exit status 7");
        assertThat(workbench.out.toString()).containsOnlyOnce("enough is enough");
        assertThat(workbench.err.toString()).doesNotContain("enough is enough");
        assertThat(workbench.results().has("node-cpu")).isFalse();
        assertThat(workbench.results().path("nodes").path("crash").path("stderr").get(0).stringValue())
                .isEqualTo("enough is enough");
        assertThat(Files.readString(workbench.store().resolve("node-logs/"
                + workbench.results().path("nodes").path("crash").path("node").stringValue() + ".log")))
                .isEqualTo("enough is enough\n");
    }

    /** The number of operations depends on the machine, but their sequence does not. */
    @Test
    @Thorough
    void theSameSeedAsksTheSame() throws Exception {
        assertThat(workbench.run("correct", "--seed", "5", "--time-limit", "1")).isZero();
        List<String> first = asked();
        assertThat(workbench.run("correct", "--seed", "5", "--time-limit", "1")).isZero();
        List<String> second = asked();
        int both = Math.min(first.size(), second.size());
        assertThat(both).isGreaterThan(10);
        assertThat(second.subList(0, both)).isEqualTo(first.subList(0, both));
    }

    /** The scheduled time and the delta of each operation before the final reads. */
    private List<String> asked() throws IOException {
        List<String> asked = new ArrayList<>();
        for (String line : Files.readAllLines(workbench.store().resolve("history.jsonl"))) {
            JsonNode operation = JSON.readTree(line);
            if (!operation.path("final").booleanValue(false)) {
                boolean add = operation.path("f").stringValue().equals("add");
                asked.add(operation.path("intended") + (add ? " add " + operation.path("value") : " read"));
            }
        }
        return asked;
    }

    @Test
    @Thorough
    void stubbornNodesAndTheirFamiliesGoToo() throws Exception {
        assertThat(workbench.run("stubborn", "--time-limit", "1")).isZero();
        nobodyIsLeft();
        assertThat(workbench.run("family", "--time-limit", "1")).isZero();
        Await.value("the end of the nodes' children", VerdictIT::sleepers, List::isEmpty);
    }

    private static List<ProcessHandle> sleepers() {
        return ProcessHandle.allProcesses()
                .filter(child -> child.info().commandLine().orElse("").endsWith("sleep 1234")).toList();
    }
}
