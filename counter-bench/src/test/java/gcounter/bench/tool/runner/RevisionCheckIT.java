package gcounter.bench.tool.runner;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.Criteria;
import gcounter.lab.program.NodeJvm;
import gcounter.lab.run.Provenance;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both revisions start as copies of the built node. */
class RevisionCheckIT {
    private static final String JAR = "counter-node/target/counter-node-app.jar";
    private static final String LOCK = "counter-bench/src/main/java/gcounter/bench/addpath/LockedAddPath.java";

    @TempDir
    private Path directory;

    private BuiltVariant revision(String name, String... changedFiles) throws IOException {
        for (String file : List.of(JAR, "maelstrom/counter", "maelstrom/node.sh", "maelstrom/launcher.sh")) {
            Path copy = directory.resolve(name).resolve(file);
            Files.createDirectories(copy.getParent());
            Files.copy(Repository.path(file), copy);
        }
        return new BuiltVariant(name, directory.resolve(name).resolve("maelstrom/counter"), new NodeJvm(null, ""),
                new Provenance("", name, "", "", "", List.of(changedFiles)));
    }

    private static RevisionCheck check(String selection, BuiltVariant... variants) throws Exception {
        return new RevisionCheck(new Experiment(List.of(), Experiment.parse(List.of(selection)), List.of(variants),
                null, null, Criteria.USUAL, Alternation.OURS));
    }

    private static void remove(BuiltVariant revision, String nodeClass) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(revision.jar())) {
            Files.delete(jar.getPath("gcounter/node/" + nodeClass + ".class"));
        }
    }

    @ParameterizedTest
    @CsvSource({"AddPathBenchmark, intake/Lane, true", "ParserBenchmark, crdt/GCounter, false",
        "NodeBenchmark, intake/Lane, false"})
    void findsAClassThatWouldComeFromToday(String benchmark, String missing, boolean isFound) throws Exception {
        BuiltVariant before = revision("before");
        remove(before, missing);

        assertThat(check(benchmark, before, revision("now", "A.java")).mixedCode().orElse(""))
                .matches(isFound ? ".*'before' lacks: gcounter/node/" + missing + "\\. .*NodeBenchmark" : "");
    }

    @ParameterizedTest
    @CsvSource({"lock, true", "node, false"})
    void findsAnEditOfABaselineThatRuns(String path, boolean isFound) throws Exception {
        RevisionCheck check = check("AddPathBenchmark -p path=" + path, revision("before"), revision("now", LOCK));

        assertThat(check.mixedCode().isPresent()).isEqualTo(isFound);
        assertThat(check.unseenEdits()).get().asString().contains(LOCK);
    }

    @ParameterizedTest
    @CsvSource({"NodeBenchmark, true", "ParserBenchmark, false"})
    void onlyAWholeNodeSeesAnEditOfItsLauncher(String benchmark, boolean isSeen) throws Exception {
        BuiltVariant now = revision("now", "maelstrom/launcher.sh");
        Files.writeString(now.counter().resolveSibling("launcher.sh"), "edited");

        assertThat(check(benchmark, revision("before"), now).unseenEdits().isEmpty()).isEqualTo(isSeen);
    }

    @Test
    void oneRevisionTwiceIsAControl() throws Exception {
        RevisionCheck check = check("AddPathBenchmark -p path=node,lock", revision("before"), revision("now"));

        assertThat(check.mixedCode()).isEmpty();
        assertThat(check.unseenEdits()).isEmpty();
    }
}
