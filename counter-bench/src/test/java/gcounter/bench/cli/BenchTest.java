package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.runner.WorkingTree;
import gcounter.lab.run.Environment;
import gcounter.lab.run.InheritedVariables;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BenchTest {
    @TempDir
    private Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int bench(String... args) {
        return Bench.execute(directory, new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8), args);
    }

    @Test
    void mistakesCostOneLine() {
        for (List<String> args : List.of(List.of("nonsense"), List.of("quick", "--nonsense"),
                List.of("compare", "a.json"), List.of("report", "nothing.json"),
                List.of("run", "AddPath", "-f"), List.of("run"), List.of("resume", directory.toString()),
                List.of("resume", directory.resolve("missing").toString()), List.of("full", "--budget", "soon"),
                List.of("compare", "a", "b", "--threshold", "-1"))) {
            err.reset();
            assertThat(bench(args.toArray(String[]::new))).as("%s", args).isGreaterThanOrEqualTo(254);
            assertThat(err.toString(StandardCharsets.UTF_8)).as("%s", args).startsWith("bench: ").hasLineCount(1)
                    .doesNotContain("Exception");
        }
    }

    @Test
    void helpNamesTheCommands() {
        assertThat(bench("--help")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("quick", "full", "run", "report", "compare", "list",
                "readme");
    }

    @Test
    void recordsTheMachine() {
        Environment environment = WorkingTree.probe(Path.of("..")).environment("bench test", List.of(),
                List.of("-Xmx1m"), InheritedVariables.ofNodes(), Duration.ZERO);
        assertThat(environment.jmh()).isEqualTo("1.37");
        assertThat(environment.machine()).contains("processor", "Java " + Runtime.version().feature())
                .doesNotContain("null");
    }
}
