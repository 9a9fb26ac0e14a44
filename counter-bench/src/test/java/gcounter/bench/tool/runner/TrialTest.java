package gcounter.bench.tool.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import gcounter.bench.tool.results.Criteria;
import gcounter.bench.wholenode.NodeBenchmark;
import gcounter.lab.program.NodeJvm;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

class TrialTest {
    private static final String ADD_PATH = "gcounter.bench.addpath.AddPathBenchmark.handlers1";

    private static Options fork(Options run, Trial... turns) {
        return ForkOptions.of(run, List.of(turns), List.of(), 1).build();
    }

    @ParameterizedTest
    @CsvSource({"-Da=b, -XX:+UseG1GC", "-XX:+UseG1GC, ''", "-XX:+UseParallelGC, -XX:+UseG1GC"})
    void theLastChoiceOfACollectorReplacesTheOthers(String appended, String variant) {
        Options fork = fork(new OptionsBuilder().jvmArgsAppend(appended).build(), new Trial(ADD_PATH,
                Mode.Throughput, Map.of(), new BuiltVariant("g1", null, new NodeJvm(null, variant))));
        assertThat(Stream.concat(fork.getJvmArgs().get().stream(), fork.getJvmArgsAppend().get().stream()))
                .contains("-Xmx256m").filteredOn(option -> option.endsWith("GC")).containsExactly("-XX:+UseG1GC");
    }

    @ParameterizedTest
    @CsvSource({"--add-opens java.base/java.lang=ALL-UNNAMED, --add-opens java.base/java.io=ALL-UNNAMED",
        "-XX:CompileCommand=quiet, -XX:CompileCommand=help", "-XX:DisableIntrinsic=_a, -XX:DisableIntrinsic=_b",
        "-Xmx64m, -Xmx32m"})
    void aVariantKeepsTheUsersOptionsOfTheSameName(String own, String variant) {
        String[] words = own.split(" ");
        Options run = new OptionsBuilder().jvmArgsPrepend(words).jvmArgs(words).jvmArgsAppend(words).build();
        Options fork = fork(run, new Trial(ADD_PATH, Mode.Throughput, Map.of(),
                new BuiltVariant("x", null, new NodeJvm(null, variant))));

        assertThat(fork.getJvmArgsPrepend().get()).containsExactly(words);
        assertThat(fork.getJvmArgs().get()).containsExactly(words);
        assertThat(fork.getJvmArgsAppend().get()).containsExactly((own + " " + variant).split(" "));
    }

    @Test
    void itsOptionsReachTheForkAndNameItAlone() throws Exception {
        Trial one = new Trial(ADD_PATH, Mode.Throughput, Map.of("path", "lock"), BuiltVariant.NONE);
        Options options = fork(new CommandLineOptions("AddPath", "-p", "path=lock,node", "-f", "7"), one);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new ObjectOutputStream(bytes).writeObject(options);
        Options received = (Options) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        assertThat(received.getIncludes()).hasSize(1).allMatch(ADD_PATH::matches).noneMatch((ADD_PATH + "6")::matches);
        assertThat(received.getParameter("path").get()).containsExactly("lock");
        assertThat(received.getForkCount().get()).isEqualTo(1);
    }

    @Test
    void aVariantChangesTheNodeAndNotItsDriver() {
        Options wholeNode = fork("gcounter.bench.wholenode.NodeBenchmark.request");
        assertThat(wholeNode.getJvm().hasValue()).isFalse();
        assertThat(wholeNode.getJvmArgsAppend().get()).containsExactly("-Da=b", "-Dbench.nodes=[{\"params\":{},"
                + "\"counter\":\"file:///old/maelstrom/counter\","
                + "\"jvm\":{\"jdk\":\"file:///jdk\",\"options\":\"-Xint -Xmx9m\"}}]");
        Options addPath = fork("gcounter.bench.addpath.AddPathBenchmark.handlers1");
        assertThat(addPath.getJvm().get()).isEqualTo("/jdk/bin/java");
        assertThat(addPath.getJvmArgsAppend().get()).containsExactly("-Da=b", "-Xint", "-Xmx9m");
    }

    private static Options fork(String benchmark) {
        Trial one = new Trial(benchmark, Mode.Throughput, Map.of(), new BuiltVariant("old",
                Path.of("/old/maelstrom/counter"), new NodeJvm(Path.of("/jdk"), "-Xint -Xmx9m")));
        return fork(new OptionsBuilder().jvmArgsAppend("-Da=b").build(), one);
    }

    @Test
    void wholeNodesTakeTurnsUnlessOneMayBeBusyWithoutRequests() {
        assertThat(node(Map.of("node", "counter")).canTakeTurns()).isTrue();
        assertThat(node(Map.of("node", "counter", "options", "--idle spin")).canTakeTurns()).isFalse();
        assertThat(new Trial("a.B.c", Mode.Throughput, Map.of("node", "x"), BuiltVariant.NONE).canTakeTurns())
                .isFalse();
    }

    @Test
    void aForkHasIterationsForEachOfItsTrials() throws Exception {
        List<Trial> both = List.of(node(Map.of("node", "counter")), node(Map.of("node", "mutex")));
        Options options = fork(new CommandLineOptions("-wi", "3"), both.get(0), both.get(1));
        assertThat(options.getWarmupIterations().get()).isEqualTo(6);
        int annotated = NodeBenchmark.class.getAnnotation(Measurement.class).iterations();
        assertThat(options.getMeasurementIterations().get()).isEqualTo(2 * annotated);
        assertThat(options.getJvmArgsAppend().get()).singleElement().asString().contains("counter", "mutex");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ParserBenchmark -p parsr=shapes                           | has the parameter parsr; they have parser
            ParserBenchmark -pparsr=shapes                            | has the parameter parsr
            ParserBenchmark -p=parsr=shapes                           | has the parameter parsr
            AddPathBenchmark -p path=node -p queue=xadd               | queue has no effect on path=node
            AddPathBenchmark -p path=node,adder+queue -p queue=xadd   |
            StoreBenchmark -p node=floor -p storeMicros=0,1000        | storeMicros has no effect on node=floor
            StoreBenchmark -p node=floor,mutex -p storeMicros=0,1000  |
            StoreBenchmark -p node=floor                              |
            NodeBenchmark -p node=mutex -p options=,--slots=1         | options has no effect on node=mutex
            NodeBenchmark -p node=counter,mutex -p options=,--slots=1 |
            ParserBenchmark NodeBenchmark -p window=64                |
            """)
    void anExperimentRefusesAParameterThatNoCaseReads(String command, String refusal) throws Exception {
        String[] words = command.split(" ");
        Experiment experiment =
                new Experiment(List.of(), List.of(new CommandLineOptions(words)), null, Alternation.OURS);

        Throwable thrown = catchThrowable(() -> experiment.checkParameters(List.of(words)));

        if (refusal == null) {
            assertThat(thrown).isNull();
        } else {
            assertThat(thrown).hasMessageContaining(refusal);
        }
    }

    private static Trial node(Map<String, String> params) {
        return new Trial("gcounter.bench.wholenode.NodeBenchmark.request", Mode.Throughput, params,
                BuiltVariant.NONE);
    }

    /** Comparisons that the report begins with get more rounds, so they have to be known from the start. */
    @ParameterizedTest
    @CsvSource({"64, true", "8, false"})
    void knowsTheHeadlineOfTheAddPathBeforeItIsMeasured(String burst, boolean isHeadline) {
        Trial one = new Trial("gcounter.bench.addpath.AddPathBenchmark.handlers4", Mode.Throughput,
                Map.of("path", "node", "burst", burst), BuiltVariant.NONE);
        assertThat(BenchmarkGroup.of(List.of(one), null, Criteria.USUAL).get(0).isHeadline())
                .isEqualTo(isHeadline);
    }

    @Test
    void aParameterCalledVariantKeepsItsValue() {
        BuiltVariant x = new BuiltVariant("x", null, new NodeJvm(null, ""));
        Map<String, String> params = Map.of("variant", "dear");

        assertThat(new Trial("a.B.c", Mode.Throughput, params, BuiltVariant.NONE))
                .hasToString("B.c variant=dear");
        assertThat(new Trial("a.B.c", Mode.Throughput, params, x))
                .hasToString("B.c variant=dear bench.variant=x");
    }

    @Test
    void forksLoadTheClassesOfTheirVariant() {
        assertThat(new BuiltVariant("old", Path.of("/old/maelstrom/counter"), new NodeJvm(null, ""))
                .classPath("bench.jar")).isEqualTo("/old/counter-node/target/counter-node-app.jar:bench.jar");
        assertThat(BuiltVariant.NONE.classPath("bench.jar")).isEqualTo("bench.jar");
    }

    @Test
    void namesThatDifferOnlyInPunctuationGetFilesOfTheirOwn() {
        assertThat(Stream.of("HEAD", "HEAD^", "HEAD^^").map(name -> new Trial(ADD_PATH, Mode.Throughput,
                Map.of(), new BuiltVariant(name, null, new NodeJvm(null, ""))).fileName())).doesNotHaveDuplicates();
    }
}
