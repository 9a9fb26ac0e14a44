package gcounter.bench.tool.runner;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.Processors;
import gcounter.lab.experiment.Interruption;
import gcounter.lab.program.NodeJvm;
import gcounter.lab.run.RunDirectory;
import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;

/** Looks at the forks of two revisions from outside, while they alternate. It changes the class path's property. */
@Isolated
@Thorough
class AlternatingRoundIT {
    private static final List<String> REVISIONS = List.of("first", "second");

    @TempDir
    private Path directory;

    /** The processors that each revision's fork was last seen to have. */
    private final Map<String, String> processors = new HashMap<>();

    @BeforeAll
    static void besideOthers() {
        MachineLock.takeFromJmh();
    }

    @ParameterizedTest
    @CsvSource({"ParserBenchmark -p parser=shapes, true", "ParserBenchmark -p parser=shapes -t 2, false",
        "AddPathBenchmark.handlers1$ -p path=node -p burst=64, false"})
    void eachForkHasItsOwnClassesAndOnlyASingleThreadIsPinned(String selection, boolean isPinned) throws Exception {
        Needs.that(Processors.canConfine(), "Linux, taskset and two processors");
        Options jmh = new CommandLineOptions((selection + " -wi 1 -w 10ms -i 5 -r 200ms").split(" "));
        List<Trial> trials = Trial.of(jmh, REVISIONS.stream().map(this::variant).toList());

        RunDirectory run = new RunDirectory(directory.resolve("results.json"), false);
        try (JmhLog log = new JmhLog(new RunFiles(run, jmh));
                Interruption interruption = new Interruption(() -> { }, () -> { })) {
            AlternatingRound round = new AlternatingRound(
                    (one, first) -> ForkOptions.of(jmh, List.of(one), first, 1).build(), log, interruption);
            FutureTask<Integer> results = new FutureTask<>(() -> round.run(trials).size());
            new Thread(results).start();
            Await.value("the end of the round", () -> {
                ProcessHandle.current().children().forEach(this::observe);
                return results.isDone();
            }, isDone -> isDone);
            assertThat(results.get()).isEqualTo(REVISIONS.size());
        }

        assertThat(processors).containsOnlyKeys(REVISIONS);
        assertThat(processors.get("first")).isEqualTo(processors.get("second"));
        assertThat(processors.get("first").matches("\\d+")).as("one processor in %s", processors).isEqualTo(isPinned);
    }

    private BuiltVariant variant(String revision) {
        Path counter = directory.resolve(revision + "/maelstrom/counter");
        return new BuiltVariant(revision, counter, new NodeJvm(null, "-Drevision=" + revision));
    }

    private void observe(ProcessHandle child) {
        Path process = Path.of("/proc/" + child.pid());
        try {
            String command = Files.readString(process.resolve("cmdline"));
            String allowed = Files.readString(process.resolve("status"))
                    .replaceFirst("(?s).*Cpus_allowed_list:\\s*(\\S+).*", "$1");
            for (String revision : REVISIONS) {
                if (command.contains("-Drevision=" + revision)) {
                    assertThat(command).contains("-cp\0" + directory.resolve(revision));
                    processors.put(revision, allowed);
                }
            }
        } catch (IOException e) {
            // The process has ended.
        }
    }
}
