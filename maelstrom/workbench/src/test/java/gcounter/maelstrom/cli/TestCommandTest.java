package gcounter.maelstrom.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.check.RuleSet;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.run.TestOptions;
import gcounter.testkit.Needs;
import gcounter.testkit.ThreadLimit;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.ObjectMapper;

@Execution(ExecutionMode.CONCURRENT)
class TestCommandTest {
    private static final String FALSE = Needs.program("false").toString();

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private CommandLine commandLine() {
        return Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    }

    private int run(String... args) {
        return commandLine().execute(args);
    }

    /** The options by their keys in the results. */
    private static String stored(TestOptions options) {
        return new ObjectMapper().convertValue(ResultsJson.tree(options.results()), Map.class).toString();
    }

    @Test
    void blamesTheHeapOnlyIfItIsFull() {
        assertThat(TestCommand.describe(new OutOfMemoryError("Java heap space"))).contains("-Xmx");
        assertThat(TestCommand.describe(new OutOfMemoryError("Metaspace"))).contains("Metaspace")
                .doesNotContain("heap");
    }

    @Test
    void namesALackOfThreads() {
        ThreadLimit.reachedDuring(() -> assertThat(run("test", "--bin", FALSE)).isEqualTo(255));
        assertThat(err.toString()).contains("a new thread", "ulimit -u").doesNotContain("heap");
    }

    @Test
    void defaultsAreMaelstroms() throws Exception {
        TestOptions options = ParsedOptions.ofTest("--seed", "1");
        assertThat(stored(options)).isEqualTo("{workload=g-counter, bin=" + Path.of("/bin/sh").toRealPath()
                + ", arguments=[], nodes=[n1, n2, n3, n4, n5], rate=5.0, concurrency=5, time-limit=60, latency=0, "
                + "latency-dist=constant, nemesis=[], nemesis-interval=10.0, loss=0.1, duplicate=0.1, deltas=small, "
                + "checks=all, check-fresh=false, availability=null, recovery-time=10.0, warm-up=0.0, kv=memory, "
                + "seed=1}");
        assertThat(options.output()).isEqualTo(new TestOptions.Output(true, false, false, false, false, 50_000));
    }

    @Test
    void flagsMeanWhatTheyMeanInMaelstrom() {
        TestOptions options = ParsedOptions.ofTest("-w", "g-counter", "--node-count", "3", "--rate", "12.5",
                "--concurrency", "4n", "--time-limit", "20", "--latency", "50", "--latency-dist", "exponential",
                "--nemesis", "partition", "--nemesis-interval", "0.5", "--availability", "total", "--recovery-time",
                "1.5", "--log-stderr", "--log-net-send", "--log-net-recv", "--seed", "7", "--topology", "grid", "--",
                "--ack", "local");
        assertThat(stored(options)).contains("arguments=[--ack, local], nodes=[n0, n1, n2], rate=12.5, "
                + "concurrency=12, time-limit=20, latency=50, latency-dist=exponential, nemesis=[partition], "
                + "nemesis-interval=0.5,", "availability=1.0, recovery-time=1.5,", "seed=7");
        assertThat(options.output()).isEqualTo(new TestOptions.Output(true, false, true, true, true, 50_000));
    }

    @Test
    void nodesHaveNames() {
        assertThat(ParsedOptions.ofTest("--nodes", "a,b", "-n", "d", "--node", "e").nodes().names())
                .containsExactly("a", "b", "d", "e");
        assertThat(ParsedOptions.ofTest("--nodes", "a,b", "--node-count", "1").nodes().names()).containsExactly("n0");
        assertThat(ParsedOptions.ofTest("--nodes", "a,b", "--concurrency", "7").load().concurrency()).isEqualTo(7);
        assertThat(ParsedOptions.ofTest("--availability", "0.75").demands().availability()).isEqualTo(0.75);
    }

    @Test
    void nodesMayStandInAFile() throws Exception {
        Path file = Files.writeString(directory.resolve("nodes"), "a\n\n b \n");
        assertThat(ParsedOptions.ofTest("--nodes-file", file.toString(), "--nodes", "d, e").nodes().names())
                .containsExactly("a", "b", "d", "e");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsNodesAsWindowsSavesThem(String charset) throws Exception {
        Path file = Files.writeString(directory.resolve("nodes"), "\uFEFFn1\r\nn2\r\n", Charset.forName(charset));
        assertThat(ParsedOptions.ofTest("--nodes-file", file.toString()).nodes().names()).containsExactly("n1", "n2");
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1, nö1", "UTF-16LE, n1", "UTF-16BE, n1"})
    void namesTheEncodingsOfANodesFileThatItCannotRead(String charset, String text) throws Exception {
        Path file = Files.writeString(directory.resolve("nodes"), text, Charset.forName(charset));
        assertThat(run("test", "--bin", "/bin/sh", "--nodes-file", file.toString())).isEqualTo(254);
        assertThat(err.toString()).contains("nodes', which", "not text in UTF-8, or in UTF-16 with a byte-order mark.");
    }

    @Test
    void aSwitchOfJepsensTakesNoValue() {
        assertThat(ParsedOptions.ofTest("--no-ssh", "serve").nodes().arguments()).containsExactly("serve");
        assertThat(ParsedOptions.ofTest("--no-ssh=true", "serve").nodes().arguments()).containsExactly("serve");
    }

    @Test
    void namesTheWordsThatBelongToNoFlag() {
        assertThat(run("test", "--bin", FALSE, "--nodes", "a,", "b", "--", "-x")).isEqualTo(255);
        assertThat(err.toString()).startsWith("Each node gets these words as arguments, because they belong to no "
                + "flag: b. ");
        assertThat(ParsedOptions.ofTest("--nodes", "a", "b", "--", "-x").nodes().arguments())
                .containsExactly("b", "-x");
    }

    @Test
    void flagsMayBeJoinedToTheirValues() {
        assertThat(run("test", "--rate=-5", "--bin=/bin/sh", "--", "--ack=local"))
                .isEqualTo(254);
        assertThat(err.toString()).startsWith("--rate is -5,");
        assertThat(run("test", "--no-ssh", "--bin=a=b", "--", "--no-ssh=x")).isEqualTo(254);
        assertThat(err.toString()).contains("--bin is 'a=b',");
    }

    @Test
    void switchesMayBeJoinedToTrueOrFalse() {
        assertThat(ParsedOptions.ofTest("--report=false").output().report()).isFalse();
        assertThat(ParsedOptions.ofTest("--no-report=false").output().report()).isTrue();
        assertThat(run("test", "--bin", "/bin/sh", "--log-stderr=yes")).isEqualTo(254);
        assertThat(err.toString()).contains("'yes' is not a boolean");
    }

    @Test
    void flagsOfOtherWorkloadsAreTakenAndMentioned() {
        assertThat(run("test", "--bin", FALSE, "--topology", "grid", "--no-ssh", "--password=x",
                "--node-count", "1")).isEqualTo(255);
        assertThat(err.toString()).startsWith("Without effect on a g-counter: --topology, --password, --no-ssh.\n");
    }

    @Test
    void thereAreMoreFaultsAndChecksThanMaelstroms() {
        TestOptions options = ParsedOptions.ofTest("--nemesis", "kv-outage,kill,loss,pause,duplicate,partition",
                "--loss", "0.3", "--duplicate", "1", "--deltas", "large", "--check-fresh");
        assertThat(options.network().nemesis()).containsExactly(FaultKind.values());
        assertThat(options.network().loss()).isEqualTo(0.3);
        assertThat(options.network().duplicate()).isEqualTo(1);
        assertThat(options.load().largeDeltas()).isTrue();
        assertThat(options.demands().rules()).isEqualTo(RuleSet.ALL_AND_FRESH);
        assertThat(ParsedOptions.ofTest("--checks", "maelstrom").demands().rules()).isEqualTo(RuleSet.MAELSTROM);
    }

    @Test
    void ofAFlagGivenTwiceTheLastCounts() {
        assertThat(ParsedOptions.ofTest("--rate", "1", "--rate", "2").load().rate()).isEqualTo(2);
        assertThat(err.toString()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "--frobnicate | '--frobnicate'",
        "-nemesis partition | '-nemesis' has one dash: did you mean --nemesis?",
        "-workload=g-counter | '-workload=g-counter' has one dash: did you mean --workload?",
        "-rate 5 | Possible solutions: --rate",
        "--nemesis partition kill | 'kill' belongs to no flag: --nemesis takes its faults in one word, as in "
            + "--nemesis partition,kill,",
        "--init-timeout 0 | --init-timeout is 0,",
        "--workload broadcast | 'broadcast', but g-counter is the only one",
        "--rate -1 | --rate is -1,",
        "--rate fast | 'fast' is not a number",
        "--rate NaN | --rate is NaN",
        "--time-limit 0 | --time-limit is 0",
        "--time-limit 1.5 | '1.5' is not a whole number",
        "--latency -3 | --latency is -3",
        "--latency-dist normal | 'normal'",
        "--nemesis frost | [partition, kill, pause, loss, duplicate, kv-outage] (case-sensitive) but was 'frost'",
        "--nemesis partition,rain | but was 'rain'",
        "--nemesis loss --loss 0 | --loss is 0,",
        "--nemesis loss --loss 1.5 | --loss is 1.5,",
        "--loss 0.2 | --loss is 0.2, but --nemesis has no loss",
        "--nemesis loss --duplicate 0.2 | --duplicate is 0.2, but --nemesis has no duplicate",
        "--deltas huge | one of [small, large] (case-sensitive) but was 'huge'",
        "--checks none | one of [all, maelstrom] (case-sensitive) but was 'none'",
        "--checks maelstrom --check-fresh | --check-fresh",
        "--nemesis-interval 0 | --nemesis-interval is 0,",
        "--concurrency 0 | comes to 0",
        "--concurrency n | 'n'",
        "--concurrency 2x | '2x'",
        "--concurrency 9999999n | comes to 49999995",
        "--node-count 0 | --node-count is 0",
        "--node-count -4 | --node-count is -4",
        "--nodes a,a | different names",
        "--nodes a,c3 | 'c3'",
        "--nodes seq-kv | 'seq-kv'",
        "--nodes ../x | '../x'",
        "--availability 1.1 | '1.1'",
        "--availability most | 'most'",
        "--recovery-time -1 | --recovery-time is -1,",
        "--test-count 0 | --test-count is 0",
        "--bin | --bin",
    })
    void badArgumentsAreSaidToBeInOneSentence(String flags, String sentence) {
        assertThat(run(("test --bin /bin/sh " + flags).split(" "))).isEqualTo(254);
        assertThat(err.toString()).contains(sentence).contains("--help").doesNotContain("\tat ");
        assertThat(err.toString().lines().findFirst().orElseThrow()).matches(".*[.?]");
        assertThat(out.toString()).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void theProgramHasToBeOne() throws Exception {
        Path file = Files.createFile(directory.resolve("file"));
        assertThat(run("test", "--bin", directory.resolve("nothing").toString())).isEqualTo(254);
        assertThat(err.toString()).contains("nothing', and there is no such file");
        assertThat(run("test", "--bin", file.toString())).isEqualTo(254);
        assertThat(err.toString()).contains("file', which is not executable: try chmod +x.\n");
        assertThat(run("test", "--bin", "")).isEqualTo(254);
        assertThat(err.toString()).contains("--bin is empty, but has to be a program.");
        assertThat(run("test", "--bin", directory.toString())).isEqualTo(254);
        assertThat(err.toString()).contains("which is a directory");
        assertThat(run("test")).isEqualTo(254);
        assertThat(err.toString()).contains("--bin");
        assertThat(run()).isEqualTo(254);
    }

    @Test
    void aScriptHasToHaveAnInterpreter() throws Exception {
        Path script = directory.resolve("script");
        for (String line : List.of("/no/such/shell -u\n", " /no/such/shell", "/bin/sh\r\n")) {
            Files.writeString(script, "#!" + line);
            assertThat(script.toFile().setExecutable(true)).isTrue();
            assertThat(run("test", "--bin", script.toString())).isEqualTo(254);
        }
        assertThat(err.toString()).containsSubsequence("asks for '/no/such/shell', and there is no such file.",
                "asks for '/no/such/shell',", "asks for '/bin/sh\\r',");
        Files.writeString(script, "#! /bin/sh\n");
        assertThat(ParsedOptions.ofTest("--bin", script.toString()).nodes().bin()).isEqualTo(script.toRealPath());
    }

    @Test
    void aSweepIsAnOrdinaryCommand() {
        assertThat(run("sweep", "--rate", "1")).isEqualTo(254);
        assertThat(err.toString()).contains("--bin", "Try: maelstrom/maelstrom sweep --help");
    }

    @Test
    void helpAndVersionAreThere() {
        assertThat(run("--help")).isZero();
        assertThat(run("--version")).isZero();
        assertThat(run("test", "--help")).isZero();
        assertThat(out.toString()).containsSubsequence("The cluster:", "--bin", "Operations:", "--rate",
                "The network and its faults:", "--nemesis", "Checks:", "--checks", "Execution:", "--seed",
                "Output:", "--[no-]report", "Other:", "--help", "Exit status", "Differences from Maelstrom");
        assertThat(out.toString().lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void theHelpShowsEveryFlagWithItsDefault() {
        CommandLine test = commandLine().getSubcommands().get("test");
        for (CommandLine.Model.OptionSpec option : test.getCommandSpec().options()) {
            String description = String.join(" ", option.description());
            assertThat(test.getUsageMessage(CommandLine.Help.Ansi.OFF)).contains(option.longestName());
            assertThat(option.usageHelp() || option.versionHelp() || description.contains("Default: ")
                    || description.endsWith("Required.")).as(option.longestName()).isTrue();
        }
    }

    @Test
    void aTestWhoseHistoryMayNotFitIsWarnedOf() {
        TestOptions options = ParsedOptions.ofTest("--rate", "500000", "--time-limit", "100");
        assertThat(options.memoryWarning(4L << 30)).isEmpty();
        assertThat(options.memoryWarning(2L << 30)).contains("The history of 50,000,000 operations takes "
                + "2.9 GiB of heap, and there are 2.0: if the nodes reach that rate, the test will run out of memory; "
                + "MAELSTROM_JAVA_OPTS=-Xmx3g would do.");
        assertThat(run("test", "--bin", FALSE, "--rate", "1e9", "--time-limit", "1000000")).isEqualTo(255);
        assertThat(err.toString()).startsWith("The history of 1,000,000,000,000,000 operations takes ");
    }

    @Test
    void theHelpExplainsEveryFaultAndCheck() {
        String help = commandLine().getSubcommands().get("test").getUsageMessage(CommandLine.Help.Ansi.OFF)
                .replaceAll("\\s+", " ");
        assertThat(help).contains("commas: partition, kill, ");
        assertThat(FaultKind.values()).allMatch(fault -> help.contains(fault + " " + fault.help()));
        assertThat(Check.values()).allMatch(check -> help.contains(check + " " + check.help()));
    }

    @Test
    void refusesAnEmptyFileOfNodes(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("hosts"), "\n");

        assertThat(Main.complaint(folder, List.of("test", "--bin", "/bin/sh", "--nodes-file", file.toString())))
                .contains(file.toString(), "empty");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--rate 7", "\"--rate\" 7", "# a comment\r\n--rate=7\r\n"})
    void readsAFileOfOptionsWithAByteOrderMark(String options, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("options"), "\uFEFF" + options);

        TestOptions parsed = ParsedOptions.ofTest("@" + file);

        assertThat(parsed.load().rate()).isEqualTo(7);
        assertThat(parsed.nodes().arguments()).isEmpty();
    }

    @Test
    void namesTheEncodingOfAFileOfOptionsInUtf16(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("options"), "--bin /bin/sh", StandardCharsets.UTF_16);

        assertThat(Main.complaint(folder, List.of("test", "@" + file))).contains("UTF-16");
    }
}
