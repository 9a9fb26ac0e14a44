package gcounter.maelstrom.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import gcounter.lab.program.Conditions;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cli.ParsedOptions;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.results.TestSettings;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JepsenResultsTest {
    /** Our node under Maelstrom 0.2.4, with three nodes, two clients for each, and 20 operations a second for 2 s. */
    private static final Path REAL_RUN = Repository.path("maelstrom/src/test/jepsen");

    @TempDir
    private Path directory;

    private static TestResults read(Path test, String flags) throws Exception {
        TestSettings settings = ParsedOptions.ofTest(("--node-count 3 --time-limit 2 " + flags).split(" ")).results();
        return ResultsJson.read(JepsenResults.read(test, settings, Conditions.NONE).without("workload"),
                TestResults.class);
    }

    private Path withHistory(String history) throws IOException {
        Files.copy(REAL_RUN.resolve("results.edn"), directory.resolve("results.edn"));
        return Files.writeString(directory.resolve("history.edn"), history).getParent();
    }

    @Test
    void readsARealRun() throws Exception {
        TestResults results = read(REAL_RUN, "--rate 20 --concurrency 2n");

        assertThat(results.valid()).isEqualTo(Verdict.VALID);
        assertThat(results.stats().okCount()).isEqualTo(44);
        assertThat(results.rate().achieved()).as("without the six final reads").isEqualTo(19);
        assertThat(results.latency().add().count()).isEqualTo(14);
        assertThat(results.latency().add().p50()).isCloseTo(23.23, within(0.03));
        assertThat(results.latency().read().max()).isCloseTo(15.40, within(0.03));
        assertThat(results.latency().all().count()).isEqualTo(38);
        assertThat(results.net().servers().msgCount()).isEqualTo(92);
        assertThat(results.nodeCpu()).isNull();
    }

    @Test
    void leavesTheWarmUpOutOfTheLatenciesAndOneRate() throws Exception {
        TestResults results = read(REAL_RUN, "--rate 20 --concurrency 2n --warm-up 1");

        assertThat(results.rate().achieved()).isEqualTo(19);
        assertThat(results.rate().afterWarmUp()).isEqualTo(17);
        assertThat(results.latency().add().count()).isEqualTo(4);
        assertThat(results.latency().add().max()).isCloseTo(25.38, within(0.03));
    }

    /** With one client, that is waiting whenever an operation is open. */
    @ParameterizedTest
    @CsvSource({"25, 2n, 0", "76, 2n, 0.75", "25, 1, 0.24"})
    void keepsUpWithHalfOfTheRateAndFreeClients(int rate, String clients, double missing) throws Exception {
        assertThat(read(REAL_RUN, "--rate " + rate + " --concurrency " + clients).rate().missing())
                .isCloseTo(missing, within(1e-9));
    }

    /** After a timeout, Jepsen gives the client a new process. */
    @Test
    void faultsAndTimeoutsHaveNoLatency() throws Exception {
        Path test = withHistory("""
                {:time 0, :type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n0" #{"n1"}}]}
                {:time 1000000, :type :invoke, :process 0, :f :add, :value 1}
                {:time 901000000, :type :info, :process 0, :f :add, :value 1, :error :net-timeout}
                {:time 902000000, :type :invoke, :process 1, :f :add, :value 2}
                {:time 904000000, :type :ok, :process 1, :f :add, :value 2}
                """);

        TestResults results = read(test, "--rate 1 --concurrency 1");

        assertThat(results.latency().all().count()).isEqualTo(1);
        assertThat(results.latency().add().max()).isCloseTo(2, within(0.01));
        assertThat(results.rate().clientsAllWaiting()).isCloseTo(0.451, within(1e-9));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{:time 5, :type :o", "{:time 5, :type :ok, :process 7, :f :read}"})
    void namesADamagedLine(String line) throws IOException {
        Path test = withHistory("{:time 1, :type :invoke, :process 0, :f :read}\n" + line);

        assertThatThrownBy(() -> read(test, "--rate 1")).isInstanceOf(NotATestException.class)
                .hasMessageEndingWith("history.edn' is damaged in its line 2");
    }
}
