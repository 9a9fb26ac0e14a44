package gcounter.node.launcher;

import static gcounter.node.launcher.LaunchedNode.INIT;
import static gcounter.node.launcher.LaunchedNode.LAUNCHER;
import static gcounter.node.launcher.LaunchedNode.command;
import static gcounter.node.launcher.LaunchedNode.message;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests the start of a node's process: its rehearsal, and the classes that it loads. */
@Execution(ExecutionMode.CONCURRENT)
class NodeStartIT {
    private static final String READ = message("c1", "\"type\":\"read\",\"msg_id\":3");
    private static final String[] OPTIONS = {"--slots", "8", "--ack=durable", "--commit-interval", "0.5"};

    @TempDir
    Path dir;

    @Test
    void showsNothingOfItsRehearsal() throws Exception {
        try (LaunchedNode node = logClasses("", "--stats", "1", "--rehearsal", "60000")) {
            node.send(INIT);
            assertThat(node.next().get("type").stringValue()).isEqualTo("init_ok");
            assertThat(classes()).as("the flood of the script").contains("gcounter.node.wire.ShapeScanner ");
            JsonNode claim = node.next();
            assertThat(claim.get("key").stringValue()).isEqualTo("g-counter/n0");
            node.answer(claim, "\"type\":\"cas_ok\"");
            node.send(READ);
            assertThat(node.next("read_ok").get("value").intValue()).isZero();
            String stats;
            do {
                stats = node.process.errorReader().readLine();
                assertThat(stats).startsWith("counter: value=0 adds=0 ").contains(" commits=0 ");
            } while (!stats.contains(" reads=1 "));
            node.closeStdin();
            assertThat(Await.exit(node.process)).as("no request is missed").isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadsNoClassFromItsJar(boolean hasOptions) throws Exception {
        try (LaunchedNode node = hasOptions ? logClasses("", OPTIONS) : logClasses("")) {
            node.send(INIT.replace("]", ",\"n1\"]"));
            node.confirmCas();
            node.send(message("c1", "\"type\":\"add\",\"delta\":3,\"msg_id\":2"));
            node.confirmCas();
            node.next("add_ok");
            node.send(message("n1", "\"type\":\"gossip\",\"totals\":{\"n1\":7}"));
            node.next("gossip");
            node.answer(node.next("read"), "\"type\":\"error\",\"code\":20,\"text\":\"no such key\"");
            node.send(Collections.nCopies(500, READ).toArray(String[]::new));
            node.closeStdin();
            assertThat(node.stdout()).filteredOn(line -> line.contains("read_ok")).hasSize(500);
            assertThat(Await.exit(node.process)).isZero();
            assertThat(classes().lines()).anyMatch(line -> line.contains("gcounter.node.store.Survey "))
                    .filteredOn(line -> line.contains("source: file:")).isEmpty();
        }
    }

    /** {@code JsonNode.toString} loads hundreds of classes. On a busy machine, waiting requests expire meanwhile. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loadsNoObjectMapperToSayWhyItStops(boolean hasClaimed) throws Exception {
        try (LaunchedNode node = logClasses("")) {
            node.send(INIT);
            if (hasClaimed) {
                node.confirmCas();
                node.send(message("c1", "\"type\":\"add\",\"delta\":3,\"msg_id\":2"));
            }
            node.answer(node.next("cas"), "\"type\":\"error\",\"code\":22");
            node.answer(node.next("read"), "\"type\":\"read_ok\",\"value\":{\"owner\":\"thief\"}");
            assertThat(Await.exit(node.process)).isEqualTo(1);
            assertThat(node.stderr()).contains("holds {\"owner\":\"thief\"}");
            assertThat(classes()).doesNotContain("databind.ObjectMapper ");
        }
    }

    /**
     * The JVM is slow to link its first lambda, which would delay the start of each node. The node runs without its
     * archive, because that loads all its lambdas at the start.
     */
    @Test
    void linksNoLambdaToStartInALargeCluster() throws Exception {
        String peers = ",\"n1\"".repeat(4 * Runtime.getRuntime().availableProcessors());
        try (LaunchedNode node = logClasses("-XX:SharedArchiveFile=none", OPTIONS)) {
            node.send(INIT.replace("]", peers + "]"));
            node.next("init_ok");
            String untilClaim = classes().split("gcounter.node.store.Call ", 2)[0];
            assertThat(untilClaim).contains("gcounter.node.flusher.Flusher ")
                    .doesNotContainPattern("gcounter\\S*Lambda");
        }
    }

    private LaunchedNode logClasses(String jvmOption, String... arguments) throws IOException {
        ProcessBuilder command = command(dir, LAUNCHER, arguments);
        command.environment().put("COUNTER_JAVA_OPTS", "-Xlog:class+load:file=classes.log " + jvmOption);
        command.environment().put("GCOUNTER_AWAIT_ARCHIVE", "1");
        return new LaunchedNode(command);
    }

    private String classes() throws IOException {
        return Files.readString(dir.resolve("classes.log"));
    }
}
