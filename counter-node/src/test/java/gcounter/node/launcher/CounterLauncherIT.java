package gcounter.node.launcher;

import static gcounter.node.launcher.LaunchedNode.INIT;
import static gcounter.node.launcher.LaunchedNode.LAUNCHER;
import static gcounter.node.launcher.LaunchedNode.command;
import static gcounter.node.launcher.LaunchedNode.message;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import gcounter.testkit.Programs;
import gcounter.testkit.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the node through its launcher: paths, arguments and malformed input. */
@Execution(ExecutionMode.CONCURRENT)
class CounterLauncherIT {
    private static final Path JAR = Repository.path("counter-node/target/counter-node-app.jar");

    @TempDir
    Path dir;

    @Test
    void runsFromAnywhereThroughSymlinksAndInPathsWithSpaces() throws Exception {
        Path home = Files.createDirectories(dir.resolve("a house/with spaces"));
        Files.createDirectories(home.resolve("maelstrom"));
        Files.createDirectories(home.resolve("counter-node/target"));
        for (String file : List.of("counter", "node.sh", "launcher.sh")) {
            Programs.copy(LAUNCHER.resolveSibling(file), home.resolve("maelstrom").resolve(file));
        }
        Files.createSymbolicLink(dir.resolve("link one"), Path.of("a house/with spaces/maelstrom/counter"));
        Files.createSymbolicLink(dir.resolve("link two"), dir.resolve("link one"));

        try (LaunchedNode unbuilt = new LaunchedNode(command(dir, dir.resolve("link two")))) {
            assertThat(Await.exit(unbuilt.process)).isEqualTo(1);
            assertThat(unbuilt.stderr()).contains("the node is not built", "counter-node-app.jar", "mvn")
                    .hasLineCount(1);
        }

        Files.copy(JAR, home.resolve("counter-node/target/counter-node-app.jar"));
        try (LaunchedNode help = new LaunchedNode(command(dir, dir.resolve("link two"), "--help"))) {
            assertThat(String.join("\n", help.stdout())).contains("--ack", "--gossip-interval", "300");
            assertThat(Await.exit(help.process)).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--nonsense", "--ack maybe", "--max-waiting 0", "--gossip-interval many", "--rehearsal -1",
        "stray"})
    void saysWhatIsWrongWithAnArgument(String line) throws Exception {
        String[] arguments = line.split(" ");
        try (LaunchedNode node = new LaunchedNode(command(dir, LAUNCHER, arguments))) {
            assertThat(Await.exit(node.process)).isEqualTo(2);
            assertThat(node.stderr()).startsWith("counter: ").hasLineCount(1)
                    .contains(arguments[arguments.length - 1]).doesNotContain("Exception");
            assertThat(node.stdout()).isEmpty();
        }
    }

    @Test
    void survivesALotOfNonsense() throws Exception {
        try (LaunchedNode node = new LaunchedNode(command(dir, LAUNCHER))) {
            node.send(INIT);
            node.confirmCas();
            node.send("[".repeat(3 << 20));
            for (int i = 0; i < 5_000; i++) {
                node.send("nonsense " + i);
            }
            node.send(message("c1", "\"type\":\"read\",\"msg_id\":77"));
            assertThat(node.next("read_ok").get("in_reply_to").intValue()).isEqualTo(77);
            node.closeStdin();
            assertThat(Await.exit(node.process)).isZero();
            String stderr = node.stderr();
            assertThat(stderr).contains("skipped a line of 3145728 bytes").contains("nonsense 0");
            assertThat(stderr.lines().count()).as("warnings are limited").isLessThan(200);
        }
    }
}
