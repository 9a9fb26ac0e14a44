package gcounter.node.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.CounterNode;
import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a program that runs the node in its own JVM. */
class EmbeddedNodeIT {
    private static final int ROWS = 5_000;

    @TempDir
    Path dir;

    /** Runs the node, and then prints each of its own lines in two parts. */
    static final class Embedder {
        public static void main(String[] args) {
            CounterNode.main(args);
            for (int row = 0; row < ROWS; row++) {
                System.err.print("row ");
                System.err.println(Integer.toString(row));
            }
        }
    }

    @Test
    void printsItsWarningsBeforeItReturnsAndLeavesSystemErrAlone() throws Exception {
        Path embedder = Jvm.script(dir.resolve("embedder"), "-cp", System.getProperty("java.class.path"),
                Embedder.class.getName());
        List<String> rows = IntStream.range(0, ROWS).mapToObj(row -> "row " + row).toList();
        try (LaunchedNode node = new LaunchedNode(LaunchedNode.command(dir, embedder))) {
            node.send("nonsense");
            node.closeStdin();

            assertThat(node.stderr().lines().toList()).anyMatch(line -> line.startsWith("counter: "))
                    .endsWith(rows.toArray(String[]::new));
            assertThat(Await.exit(node.process)).isZero();
        }
    }
}
