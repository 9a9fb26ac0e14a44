package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.Results;
import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Signals;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code bench} on a user's benchmarks, which record what their forks do. */
class AlternatingForksIT {
    private static final String FIXTURES = """
            package mine;
            import java.nio.channels.FileChannel;
            import java.nio.file.*;
            import org.openjdk.jmh.annotations.*;
            import org.openjdk.jmh.infra.IterationParams;
            import static java.nio.file.StandardOpenOption.*;
            import static java.util.concurrent.TimeUnit.MILLISECONDS;
            @State(Scope.Benchmark)
            @Warmup(iterations = 2, time = 10, timeUnit = MILLISECONDS)
            @Measurement(iterations = 2, time = 10, timeUnit = MILLISECONDS)
            public class Mine {
                @Param({"a", "b"}) public String impl;
                boolean isMeasured;
                static void note(String file, String text) throws Exception {
                    Files.writeString(Path.of(file), text, CREATE, APPEND);
                }
                // A measured iteration gets a capital letter.
                @Setup(Level.Iteration) public void begin(IterationParams iteration) throws Exception {
                    isMeasured = iteration.getType().name().equals("MEASUREMENT");
                    note("turns", isMeasured ? impl.toUpperCase() : impl);
                }
                @Benchmark public void sleeps() throws Exception { Thread.sleep(150); }
                @Benchmark public void other() {}
                @Benchmark public void troubled() throws Exception {
                    if (isMeasured && Files.exists(Path.of("trouble"))) {
                        note("troubled", "");
                        while (Files.exists(Path.of("trouble"))) { Thread.sleep(10); }
                        throw new IllegalStateException("as ordered");
                    }
                }
                @State(Scope.Benchmark) public static class Exclusive {
                    FileChannel file;
                    @Setup public void lock() throws Exception {
                        file = FileChannel.open(Path.of("lock"), CREATE, WRITE);
                        if (file.tryLock() == null) { throw new IllegalStateException("the file is in use"); }
                    }
                }
                @Benchmark public void locks(Exclusive exclusive) {}
                @State(Scope.Benchmark) public static class Server {
                    @Setup public void start() throws Exception {
                        if (Files.exists(Path.of("child"))) { throw new IllegalStateException("the second fails"); }
                        note("child", "" + new ProcessBuilder("sleep", "600").inheritIO().start().pid());
                    }
                }
                @Benchmark public void hasChild(Server server) {}
                public static class Extra { @Benchmark public void bulk() {} }
                @State(Scope.Benchmark) public static class Cold {
                    @Param({"a", "b"}) public String impl;
                    @Benchmark @BenchmarkMode(Mode.SingleShotTime) public void once() {}
                }
            }
            """;
    private static final String HINT = "--alternate narrows the intervals";

    @TempDir
    private Path directory;
    private ForeignProject project;

    @BeforeEach
    void compile() throws Exception {
        project = ForeignProject.compile(directory, "Mine.java", FIXTURES);
    }

    private Process start(String arguments) throws IOException {
        return project.start("java", ("-Djmh.ignoreLock=true " + Bench.class.getName() + " " + arguments).split(" "));
    }

    private Process startRun(String arguments) throws IOException {
        return start("run --by impl -f 1 --out out " + arguments);
    }

    private void assertSucceeds(Process bench) throws Exception {
        assertThat(Await.exit(bench)).as(project.output()).isZero();
    }

    private String turns() throws IOException {
        return Files.readString(directory.resolve("turns"));
    }

    @Test
    void forksWarmUpInTurnAndThenAlternateInChangingOrder() throws Exception {
        assertSucceeds(startRun("other -i 4 --alternate"));

        assertThat(turns()).isEqualTo("bbaa" + "BA" + "AB" + "AB" + "BA");
        Results results = Results.read(directory.resolve("out"));
        assertThat(results.scores()).hasSize(2).allMatch(score -> score.rounds() == 1);
        assertThat(results.environment().alternating()).containsExactly("Mine.other");
        assertThat(directory.resolve("out/report.txt")).content()
                .contains("alternate with each iteration in: Mine.other");
        assertThat(project.output()).contains("can't tell").doesNotContain(HINT);
        assertThat(iterationsInTheLog()).isEqualTo("1234" + "1234");
    }

    /** JMH writes the numbers with the locale's digits. */
    private String iterationsInTheLog() throws IOException {
        return Files.readAllLines(directory.resolve("out/jmh.log")).stream()
                .filter(line -> line.startsWith("Iteration ")).map(line -> line.replaceAll("Iteration +|:.*", ""))
                .map(Integer::valueOf).map(String::valueOf).collect(Collectors.joining());
    }

    @Test
    @Thorough
    void aUsersForksAreAliveAtOnceOnlyWithTheFlag() throws Exception {
        assertSucceeds(startRun("locks"));
        assertThat(turns()).isEqualTo("bbBB" + "aaAA");
        assertThat(project.output()).contains("can't tell", HINT);
        assertThat(Results.read(directory.resolve("out")).environment().alternating()).isEmpty();

        Files.move(directory.resolve("out"), directory.resolve("first run"));
        assertThat(Await.exit(startRun("locks --alternate"))).isEqualTo(255);
        assertThat(project.output()).contains("the file is in use", "use --no-alternate");
    }

    @Test
    @Thorough
    void aMistypedJvmOptionGetsNoHintAboutPorts() throws Exception {
        assertThat(Await.exit(startRun("other --alternate -jvmArgsAppend -XX:+NoSuchFlag"))).isEqualTo(255);

        assertThat(project.output()).contains("the JVM did not start", "NoSuchFlag").doesNotContain("same port");
    }

    /** JMH gives a single shot no warm-up by default. */
    @Test
    @Thorough
    void forksWithoutAWarmUpDoNotClaimToAlternate() throws Exception {
        assertSucceeds(startRun("once --alternate"));

        assertThat(project.output()).contains("forks run one after the other without a warm-up");
        assertThat(directory.resolve("out/report.txt")).content().doesNotContain("Forks alternate");
    }

    /** The first fork waits for six seconds. JMH would interrupt its sleep, which outlasts the grace of 100 ms. */
    @Test
    @Thorough
    void waitingDoesNotCountAgainstTheTimeout() throws Exception {
        assertSucceeds(startRun("sleeps --alternate -p impl=a,b,c,d -w 1s -to 5s"));

        assertThat(directory.resolve("out/jmh.log")).content().doesNotContain("timed out");
    }

    @Test
    @Thorough
    void warmUpForksAndWarmUpBenchmarksTakePart() throws Exception {
        assertSucceeds(startRun("other --alternate -wi 1 -w 10ms -i 1 -wf 1 -wmb bulk"));

        assertThat(turns().replaceAll("[a-z]", "")).isEqualTo("BA" + "AB");
        assertThat(Results.read(directory.resolve("out")).scores()).hasSize(2).allMatch(score -> score.rounds() == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "KILL", "hang-up", "failure"})
    @Thorough
    void noProcessSurvivesTheRunAndItCanBeResumed(String end) throws Exception {
        Needs.linux();
        Needs.program("setsid");
        Path trouble = Files.createFile(directory.resolve("trouble"));
        Process bench = startRun("troubled --alternate -p impl=a,b,c");
        Await.value("a measured iteration", () -> Files.exists(directory.resolve("troubled")) || !bench.isAlive(),
                found -> found);
        List<ProcessHandle> children = bench.descendants().toList();
        // A process stops only when it next gets a processor.
        Await.value("two forks that wait", () -> children.stream().filter(child -> state(child) == 'T').count(),
                stopped -> stopped == 2);
        assertThat(children).as("processes that a shell's exit would hang up")
                .noneMatch(child -> session(child).equals(session(bench.toHandle())));

        if (end.equals("failure")) {
            Files.delete(trouble);
            assertThat(Await.exit(bench)).isEqualTo(255);
            assertThat(project.output()).contains("as ordered");
        } else if (end.equals("hang-up")) {
            for (ProcessHandle child : children) { // without setsid, a terminal signals the shells too
                new ProcessBuilder("sh", "-c", "kill -s HUP " + child.pid()).start().waitFor();
            }
            Await.exit(bench.destroyForcibly());
        } else {
            Signals.send(end, bench);
            Await.exit(bench);
        }

        awaitEnd(children);
        Files.deleteIfExists(trouble);
        Files.delete(directory.resolve("turns"));
        assertSucceeds(start("resume out"));
        assertThat(turns()).as("warm-ups, and then measured iterations").matches("[abc]{6}[ABC]{6}");
        assertThat(Results.read(directory.resolve("out")).scores()).hasSize(3).allMatch(score -> score.rounds() == 1);
    }

    @Test
    @Thorough
    void theChildOfAKilledForkEndsToo() throws Exception {
        Needs.linux();

        assertThat(Await.exit(startRun("hasChild --alternate"))).isEqualTo(255);

        assertThat(project.output()).contains("the second fails");
        awaitEnd(ProcessHandle.of(Long.parseLong(Files.readString(directory.resolve("child")))).stream().toList());
    }

    private static void awaitEnd(List<ProcessHandle> processes) {
        Await.value("no process", () -> processes.stream().filter(one -> state(one) != 'Z').toList(), List::isEmpty);
    }

    /** Returns T for a stopped process, and Z for one that has ended, whether or not it was reaped. */
    private static char state(ProcessHandle process) {
        return stat(process).map(fields -> fields[0].charAt(0)).orElse('Z');
    }

    private static String session(ProcessHandle process) {
        return stat(process).orElseThrow()[3];
    }

    /** Returns the fields after the name of the process, unless it was reaped. */
    private static Optional<String[]> stat(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            return Optional.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
