package gcounter.lab.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDirectoryTest {
    @TempDir
    private Path directory;

    private RunDirectory run;
    private Path node;

    @BeforeEach
    void start() throws IOException {
        run = new RunDirectory(directory.resolve("results.json"), true);
        node = Files.writeString(directory.resolve("node"), "first");
    }

    private Fingerprint programs() {
        return Fingerprint.NONE.with("", node);
    }

    private static Environment environment(String commit, Map<String, Provenance> variants) {
        return new EnvironmentProbe(new EnvironmentProbe.Subject(commit, "", variants))
                .environment("run", List.of(), List.of(), new InheritedVariables(Map.of()), Duration.ZERO);
    }

    @Test
    void anotherCommitIsNoChange() throws IOException {
        run.store(environment("abc", Map.of()), programs());

        assertThat(run.changes(environment("def", Map.of()))).isEmpty();
        assertThat(run.programChange(programs())).isEmpty();
        assertThat(run.earlier().orElseThrow().mixedPrograms()).isEmpty();
    }

    @Test
    void remembersEachChangeDespiteWhichItWentOn() throws IOException {
        run.store(environment("abc", Map.of()), programs());
        Files.writeString(node, "second");
        assertThat(run.programChange(programs()).orElseThrow()).contains("Changed: node.", "--same-program");

        run.store(environment("abc", Map.of()), programs());
        run.store(environment("abc", Map.of()), programs());

        assertThat(run.programChange(programs())).isEmpty();
        assertThat(run.earlier().orElseThrow().excused()).containsExactly("node");
    }

    /** As when the user switches to a branch with another script, and back. */
    @Test
    void aModuleMayComeAndGo() throws IOException {
        Files.writeString(node, "#!/usr/bin/python3");
        run.store(environment("abc", Map.of()), programs());
        Path plot = Files.writeString(directory.resolve("plot.py"), "pass");
        run.store(environment("abc", Map.of()), programs());

        Files.delete(plot);

        assertThat(run.programChange(programs())).isEmpty();
    }

    @Test
    void aRecordWithoutFilesProvesNothing() throws IOException {
        assertThat(run.programChange(programs())).isPresent();

        environment("abc", Map.of()).write(Environment.beside(run.results()));

        assertThat(run.programChange(programs()).orElseThrow()).contains("no record", "--same-program");
    }

    @Test
    void aRevisionKeepsItsCommit() throws IOException {
        run.store(environment("abc", Map.of(
                "before", new Provenance("", "HEAD~1", "0123456789", "", "", null),
                "now", new Provenance("", "", "abcdef0123 with changes", "", "", null))), programs());

        assertThat(run.commits()).isEqualTo(Map.of("HEAD~1", "0123456789"));
    }
}
