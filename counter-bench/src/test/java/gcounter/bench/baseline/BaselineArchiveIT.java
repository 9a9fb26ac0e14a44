package gcounter.bench.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.Home;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A baseline that did not rehearse, or loaded its classes from the jar, would start with a handicap. */
@Thorough
class BaselineArchiveIT {
    private static final String INIT = "{\"src\":\"c0\",\"dest\":\"n0\",\"body\":{\"type\":\"init\",\"msg_id\":1,"
            + "\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}}\n";
    /** Only the script's floods initialise this class here. The archive loads it in any case. */
    private static final String REHEARSED = "Initializing 'gcounter/node/wire/ShapeScanner'";
    private static final String LOGS = "-Xlog:class+load:file=classes.log -Xlog:class+init:file=init.log";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"mutex-node, MutexCounter", "cas-per-add-node, CasPerAddCounter", "locked-node, LockedNode",
        "no-groups-node, MutexCounter", "queue-node, QueueNode",
        "commit-node, CommitNode", "floor-node, FloorNode"})
    void rehearsesAndLoadsItsOwnClassesFromAnArchive(String launcher, String ownClass) throws Exception {
        List<String> classes = classes(launcher, "--rehearsal", "60000");
        assertThat(directory.resolve("init.log")).content().contains(REHEARSED);
        assertThat(classes).filteredOn(line -> line.contains("." + ownClass + " source: "))
                .singleElement().asString().endsWith("shared objects file");
        assertThat(Files.readAllLines(directory.resolve("out"))).first().asString().contains("\"n0\"", "init_ok");
    }

    @Test
    void doesNotRehearseOnRequest() throws Exception {
        assertThat(classes("mutex-node", "--slots", "1", "--rehearsal=0"))
                .anyMatch(line -> line.contains(".MutexCounter "))
                .noneMatch(line -> line.contains("picocli.CommandLine "));
        assertThat(directory.resolve("init.log")).content().isNotEmpty().doesNotContain(REHEARSED);
    }

    /** Runs a baseline that gets init alone, and returns the log of the classes that it has loaded. */
    private List<String> classes(String launcher, String... options) throws Exception {
        List<String> command = new ArrayList<>(List.of(Home.path().resolve("counter-bench/" + launcher).toString()));
        command.addAll(List.of(options));
        ProcessBuilder node = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(Files.writeString(directory.resolve("in"), INIT).toFile())
                .redirectOutput(directory.resolve("out").toFile());
        node.environment().putAll(Map.of("COUNTER_JAVA_OPTS", LOGS,
                "GCOUNTER_AWAIT_ARCHIVE", "1", "XDG_CACHE_HOME", directory.toString()));

        assertThat(Await.exit(node.start())).isZero();
        return Files.readAllLines(directory.resolve("classes.log"));
    }
}
