package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.testkit.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests {@code --checks maelstrom} with nodes on which Maelstrom's verdict differs from the workbench's. */
@Execution(ExecutionMode.CONCURRENT)
class MaelstromRulesIT extends WorkbenchTest {
    private int judge(String mode, String... flags) {
        String[] all = new String[flags.length + 2];
        System.arraycopy(flags, 0, all, 2, flags.length);
        all[0] = "--checks";
        all[1] = "maelstrom";
        return workbench.run(mode, all);
    }

    private int protocolErrors(String name) throws Exception {
        return workbench.results().path("nodes").path(name).intValue();
    }

    private static CommandLine test() {
        return Main.commandLine(Path.of("")).getSubcommands().get("test");
    }

    @Test
    @Thorough
    void theHelpNamesTheFilesThatOnlyMaelstromLeaves() {
        assertThat(workbench.run("correct", "--time-limit", "1", "--report")).isZero();
        String help = test().getUsageMessage().replaceAll("\\s+", " ");
        String missing = help.replaceAll(".*There is no (history\\.edn[^:]*):.*", "$1");
        Stream<String> theirs = Stream.of("history.edn", "history.txt", "jepsen.log", "latency-quantiles.png",
                "latency-raw.png", "messages.svg", "net-journal", "node-logs", "rate.png", "results.edn",
                "test.jepsen", "timeline.html");
        assertThat(missing.split(", | and ")).containsExactlyInAnyOrderElementsOf(theirs
                .filter(file -> Files.notExists(workbench.store().resolve(file))).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--availability", "--bin", "--concurrency", "--consistency-models", "--help", "--key-count",
        "--latency", "--latency-dist", "--leave-db-running", "--log-net-recv", "--log-net-send", "--log-stderr",
        "--logging-json", "--max-txn-length", "--max-writes-per-key", "--nemesis", "--nemesis-interval", "--no-ssh",
        "--node", "--node-count", "--nodes", "--nodes-file", "--password", "--rate", "--ssh-private-key",
        "--strict-host-key-checking", "--test-count", "--time-limit", "--topology", "--username", "--workload"})
    void takesEachFlagOfMaelstrom(String flag) {
        assertThat(test().getCommandSpec().findOption(flag)).isNotNull();
    }

    @Test
    @Thorough
    void countsEveryErrorAsInDoubt() throws Exception {
        assertThat(judge("lies")).isZero();
        assertThat(workbench.results().path("stats").path("fail-count").intValue()).isZero();
        assertThat(workbench.results().path("stats").path("info-count").intValue()).isPositive();
    }

    @Test
    @Thorough
    void passesATestWithoutAFinalRead() throws Exception {
        assertThat(judge("falls-silent")).isZero();
        assertThat(workbench.results().path("workload").path("final-reads")).isEmpty();
    }

    @Test
    @Thorough
    void passesATestWithoutAnAdd() {
        assertThat(judge("correct", "--rate", "0", "--time-limit", "1")).isZero();
    }

    @Test
    @Thorough
    void checksOnlyTheFinalReads() throws Exception {
        assertThat(judge("goes-down", "--time-limit", "1")).isZero();
        assertThat(workbench.results().path("workload").has("reads-going-down")).isFalse();
    }

    @Test
    @Thorough
    void ignoresANodeAfterAnUnparsableLine() throws Exception {
        assertThat(judge("chatters", "--time-limit", "1")).isEqualTo(1);
        assertThat(workbench.verdict()).matches("Not valid: Not one (add|read) succeeded\\. Like Maelstrom, the "
                + "workbench stopped listening to n. when it printed a line that is not a message\\. .* 2 nodes .*");
        assertThat(protocolErrors("nodes-no-longer-heard")).isEqualTo(2);
        assertThat(workbench.err.toString())
                .contains("As in Maelstrom, all further output of node n0 is ignored.");
    }

    @Test
    @Thorough
    void ignoresANodeAfterAReplyToAnUnknownClient() throws Exception {
        assertThat(judge("answers-strangers", "--time-limit", "1", "--availability", "total")).isEqualTo(1);
        assertThat(protocolErrors("nodes-no-longer-heard")).isEqualTo(2);
    }

    @Test
    @Thorough
    void aValidTestWarnsOfAnUnknownDestination() {
        assertThat(workbench.run("misaddresses", "--time-limit", "1")).isZero();
        assertThat(workbench.out.toString().replace('\n', ' '))
                .containsPattern("Maelstrom would have stopped listening to n. when it sent a message to");
    }

    @Test
    @Thorough
    void bothRuleSetsRejectAReplyWithAnExtraField() throws Exception {
        assertThat(judge("embellishes", "--time-limit", "1")).isEqualTo(1);
        assertThat(workbench.verdict()).isEqualTo("Not valid: Not one add succeeded.");
        assertThat(workbench.run("embellishes", "--time-limit", "1")).isEqualTo(1);
        assertThat(protocolErrors("malformed-replies")).isPositive();
    }

    @Test
    @Thorough
    void bothRuleSetsDeliverAMessageWithAFalseSource() throws Exception {
        assertThat(judge("borrows-names", "--time-limit", "1", "--availability", "total")).isEqualTo(1);
        assertThat(workbench.results().path("availability").path("ok-fraction").doubleValue()).isEqualTo(1);
        assertThat(workbench.run("borrows-names", "--time-limit", "1", "--availability", "total")).isEqualTo(1);
        assertThat(workbench.results().path("availability").path("ok-fraction").doubleValue()).isEqualTo(1);
        assertThat(protocolErrors("false-sources")).isPositive();
    }

    /** With this latency, a request that took the nodes' network would time out. */
    @ParameterizedTest
    @ValueSource(strings = {"all", "maelstrom"})
    @Thorough
    void aNodeMayPassARequestOn(String checks) throws Exception {
        assertThat(workbench.runFlawed("forwards", "n0,n1,n2", "--checks", checks, "--latency", "6000",
                "--availability", "total")).isZero();
        assertThat(protocolErrors("false-sources")).isZero();
        assertThat(workbench.out.toString() + workbench.err).doesNotContain("listening", "node_id");
    }

    @Test
    @Thorough
    void acceptsTheFlawedLinesThatMaelstromAccepts() {
        assertThat(workbench.runFlawed("odd-lines", "n0", "--checks", "maelstrom", "--availability", "total"))
                .isZero();
    }
}
