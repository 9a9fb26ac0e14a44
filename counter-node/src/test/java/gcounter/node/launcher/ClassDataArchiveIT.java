package gcounter.node.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import gcounter.testkit.Programs;
import gcounter.testkit.Repository;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

/** Tests that the node's launcher keeps its class-data archive up to date. Uses a JDK that logs its arguments. */
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
class ClassDataArchiveIT {
    private static final List<String> FILES = List.of("maelstrom/counter", "counter-node/target/counter-node-app.jar",
            "maelstrom/launcher.sh", "maelstrom/node.sh", "counter-node/src/build/archive-classes");
    private static final String INIT = "{\"src\":\"c0\",\"dest\":\"n0\",\"body\":{\"type\":\"init\",\"msg_id\":1,"
            + "\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}}\n";

    @TempDir
    Path dir;

    private final List<Process> started = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private Path home;
    private Path jdk;
    private Path calls;
    /** While this file exists, the JDK writes dummy archives, because real ones take seconds. */
    private Path pretence;
    private Path classLog;
    private Path archives;

    @BeforeEach
    void copy() throws IOException {
        home = dir.toRealPath().resolve("a house");
        for (String file : FILES) {
            Path to = home.resolve(file);
            Files.createDirectories(to.getParent());
            Programs.copy(Repository.path(file), to);
        }
        calls = home.resolve("calls");
        pretence = home.resolve("pretence");
        classLog = home.resolve("class-log");
        jdk = Files.createDirectories(home.resolve("the jdk"));
        Files.createDirectories(jdk.resolve("bin"));
        Files.createDirectories(jdk.resolve("lib"));
        Files.createFile(jdk.resolve("lib/modules"));
        Path java = jdk.resolve("bin/java");
        Programs.write(java, """
                #!/bin/sh
                echo "$*" >>'%s'
                if [ -e '%s' ]; then
                    for argument; do
                        case $argument in
                            -XX:DumpLoadedClassList=*) eval "${TRAINING:-echo init_ok}"; exit ;;
                            -XX:SharedClassListFile=*) made=yes ;;
                            -XX:SharedArchiveFile=*) [ "${made:-}" ] && echo none >"${argument#*=}" && exit ;;
                        esac
                    done
                fi
                exec '%s/bin/java' "$@"
                """.formatted(calls, pretence, System.getProperty("java.home")));
        archives = Path.of(home + "/counter-node/target/class-data/counter" + jdk);
    }

    @AfterEach
    void endAll() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void isMadeOnceByConcurrentNodesAndAgainWhenStale() throws Exception {
        List<Process> nodes = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            nodes.add(start());
        }
        for (Process node : nodes) {
            converse(node);
        }
        awaitArchives(1);
        assertThat(archives).isDirectoryNotContaining("glob:**/new");
        Process late = new ProcessBuilder(home.resolve(FILES.get(4)).toString(), jdk.toString(),
                home.resolve(FILES.get(1)).toString(), archives.toString(), "gcounter.node.CounterNode").start();
        assertThat(Await.exit(late)).as("one that begins when another has just made it").isZero();
        awaitArchives(1);
        run();
        assertThat(usesArchive()).isTrue();

        Files.setLastModifiedTime(home.resolve(FILES.get(1)), FileTime.from(Instant.now().plusSeconds(5)));
        run();
        assertThat(usesArchive()).as("that of another jar").isFalse();
        awaitArchives(2);
        run();
        assertThat(usesArchive()).isTrue();
        assertThat(dumps()).isEqualTo(2);

        Files.createFile(pretence);
        // Another JDK in the same place, older than the archive, as after an update by a package.
        Files.setLastModifiedTime(jdk.resolve("lib/modules"), FileTime.from(Instant.EPOCH));
        run();
        awaitArchives(3);
        run();
        awaitArchives(3);

        Path noted = archives.resolve("jar");
        FileTime time = Files.getLastModifiedTime(noted);
        Files.writeString(noted, "/where/the/repository/was/counter-node-app.jar\n");
        Files.setLastModifiedTime(noted, time);
        run();
        awaitArchives(4);
    }

    @Test
    void isMadeBeforeTheFirstStartOfABenchmark() throws Exception {
        environment.put("GCOUNTER_AWAIT_ARCHIVE", "1");
        run();
        assertThat(usesArchive()).isTrue();
    }

    @ParameterizedTest
    @Thorough
    @ValueSource(strings = {"-XX:+UseCompactObjectHeaders", "-XX:+UseZGC", "-XX:-UseCompressedOops", "-Xmx40g",
        "--add-opens=java.base/java.lang=ALL-UNNAMED", "--add-modules java.sql"})
    void isMadeWithTheOptionsThatShapeIt(String option) throws Exception {
        environment.put("GCOUNTER_AWAIT_ARCHIVE", "1");
        environment.put("COUNTER_JAVA_OPTS", option + " -Xlog:class+load:file=class-log");
        run();
        assertThat(usesArchive()).isTrue();
        assertThat(archives).as("that of the default options").doesNotExist();
    }

    @Test
    @Thorough
    void anAotCacheHasToBeUsableAndTrainedOnTheJarsSources() throws Exception {
        environment.put("COUNTER_JAVA_OPTS", "-XX:AOTCache=node.aot");
        assertThat(refusal()).contains("node.aot is missing");

        environment.put("COUNTER_JAVA_OPTS", "-XX:AOTMode=record -XX:AOTCacheOutput=node.aot");
        Process training = start();
        training.getOutputStream().close();
        assertThat(Await.exit(training)).isZero();
        environment.put("COUNTER_JAVA_OPTS", "-XX:AOTCache=node.aot");
        run();

        environment.put("COUNTER_JAVA_OPTS", "");
        environment.put("JAVA_TOOL_OPTIONS", "'-XX:AOTCache=" + home.resolve("no such.aot") + "'");
        assertThat(refusal()).contains("a house/no such.aot is missing");
        environment.remove("JAVA_TOOL_OPTIONS");

        environment.put("COUNTER_JAVA_OPTS", "-XX:AOTCache=node.aot -XX:AOTMode=auto -XX:+UseCompactObjectHeaders");
        assertThat(refusal()).contains("Unable to use AOT cache");

        environment.put("COUNTER_JAVA_OPTS", "-XX:AOTCache=node.aot");
        Files.setLastModifiedTime(home.resolve(FILES.get(1)), FileTime.from(Instant.now().plusSeconds(5)));
        run();
        Files.writeString(home.resolve("node.aot.sources"), "META-INF/sources/counter-node.1.cksum\n");
        Files.setLastModifiedTime(home.resolve("node.aot.sources"), FileTime.from(Instant.EPOCH));
        assertThat(refusal()).contains("node.aot was not trained on the code of");
        Files.delete(home.resolve("node.aot.sources"));
        assertThat(refusal()).contains("node.aot.sources from its training");
    }

    @Test
    void aCloneRefusesAStaleJarUnlessItsStarterHasChecked() throws Exception {
        Files.createFile(pretence);
        Files.writeString(Files.createDirectories(home.resolve(".mvn")).resolve("checksum"),
                "[ \"$*\" != 'check counter-node' ]");
        environment.put("GCOUNTER_JARS_CHECKED", home.resolve("counter-bench/mutex-node").toString());
        assertThat(refusal()).contains("does not match its sources", "mvn -Dquick package");

        environment.put("GCOUNTER_JARS_CHECKED", "/another/counter:" + home.resolve("maelstrom/counter"));
        run();
        awaitArchives(1);
    }

    /** Returns the stderr of a node that does not start. */
    private String refusal() throws Exception {
        Process node = start();
        node.getOutputStream().close();
        assertThat(node.getInputStream()).isEmpty();
        String stderr = new String(node.getErrorStream().readAllBytes(), UTF_8);
        assertThat(Await.exit(node)).isOne();
        return stderr;
    }

    /** On a busy machine, the node that lists the classes can stand still until its end times out. */
    @Test
    void isMadeAlthoughTheTrainingEndedBadly() throws Exception {
        Files.createFile(pretence);
        environment.put("TRAINING", "echo init_ok; exit 1");
        run();
        awaitArchives(1);
    }

    @Test
    void isNotMadeFromATrainingThatCrashed() throws Exception {
        Files.createFile(pretence);
        environment.put("TRAINING", "exit 1");
        environment.put("GCOUNTER_AWAIT_ARCHIVE", "1");
        run();
        assertThat(calls).content().contains("DumpLoadedClassList");
        assertThat(dumps()).isZero();
    }

    @Test
    void isNotMadeWhileLocked() throws Exception {
        Files.createFile(pretence);
        Path begun = Files.createDirectories(archives.resolve("new"));
        run();
        Thread.sleep(1_000); // long enough for a process that ignores the lock to start
        assertThat(dumps()).isZero();
        Files.setLastModifiedTime(begun, FileTime.from(Instant.now().minusSeconds(3_600)));
        run();
        awaitArchives(1); // the lock has expired
    }

    @Test
    void isSkippedIfItCannotBeWritten() throws Exception {
        Files.createFile(home.resolve("counter-node/target/class-data"));
        run();
        run();
        assertThat(dumps()).isZero();
    }

    private Process start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(home.resolve(FILES.get(0)).toString());
        builder.environment().put("JAVA_HOME", jdk.toString());
        builder.environment().put("COUNTER_JAVA_OPTS", "-Xlog:class+load:file=class-log");
        builder.environment().putAll(environment);
        builder.directory(home.toFile());
        Process process = builder.start();
        started.add(process);
        return process;
    }

    private void run() throws Exception {
        converse(start());
    }

    /** Checks that the node answers, exits, and prints nothing but messages. */
    private static void converse(Process node) throws Exception {
        node.getOutputStream().write(INIT.getBytes(UTF_8));
        node.getOutputStream().close();
        List<String> lines = new String(node.getInputStream().readAllBytes(), UTF_8).lines().toList();
        assertThat(new String(node.getErrorStream().readAllBytes(), UTF_8)).isEmpty();
        assertThat(Await.exit(node)).isZero();
        assertThat(lines.get(0)).contains("init_ok");
        for (String line : lines) {
            assertThat(new ObjectMapper().readTree(line).path("body").path("type").isString()).as(line).isTrue();
        }
    }

    /** Returns whether the last node loaded its classes from the archive. */
    private boolean usesArchive() throws IOException {
        return Files.readString(classLog).contains("gcounter.node.CounterNode source: shared objects file");
    }

    /** Waits for exactly this number of archives, and checks that the last one is installed. */
    private void awaitArchives(int count) throws Exception {
        Await.until("archive " + count, () -> dumps() >= count && !Files.exists(archives.resolve("new")),
                () -> "the lock is " + (Files.exists(archives.resolve("new")) ? "taken" : "free")
                        + " after these calls of java:\n" + Files.readString(calls));
        assertThat(dumps()).isEqualTo(count);
        assertThat(archives.resolve("classes.jsa")).isNotEmptyFile();
        assertThat(Files.getLastModifiedTime(archives.resolve("modules")))
                .isEqualTo(Files.getLastModifiedTime(jdk.resolve("lib/modules")));
    }

    private long dumps() throws IOException {
        return Files.exists(calls) ? Files.readString(calls).lines().filter(line -> line.contains("-Xshare:dump"))
                .count() : 0;
    }
}
