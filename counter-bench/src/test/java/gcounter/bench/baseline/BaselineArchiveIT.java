package gcounter.bench.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.Home;
import gcounter.testkit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A baseline that loaded its classes from the jar would start with a handicap. */
class BaselineArchiveIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"mutex-node, MutexCounter", "cas-per-add-node, CasPerAddCounter", "locked-node, LockedNode",
        "commit-node, CommitNode", "floor-node, FloorNode"})
    void loadsItsOwnClassesFromAnArchive(String launcher, String ownClass) throws Exception {
        ProcessBuilder node = new ProcessBuilder(Home.path().resolve("counter-bench/" + launcher).toString())
                .directory(directory.toFile())
                .redirectInput(Home.path().resolve("counter-node/src/build/training-input.jsonl").toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        node.environment().putAll(Map.of("COUNTER_JAVA_OPTS", "-Xlog:class+load:file=classes.log",
                "GCOUNTER_AWAIT_ARCHIVE", "1", "XDG_CACHE_HOME", directory.toString()));

        assertThat(Await.exit(node.start())).isZero();
        assertThat(Files.readAllLines(directory.resolve("classes.log")))
                .filteredOn(line -> line.contains("." + ownClass + " source: "))
                .singleElement().asString().endsWith("shared objects file");
    }
}
