package gcounter.node.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import gcounter.testkit.Await;
import gcounter.testkit.Programs;
import gcounter.testkit.Repository;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the node through its launcher: arguments, malformed input, and exit statuses. */
@Execution(ExecutionMode.CONCURRENT)
class CounterLauncherIT {
    private static final Path LAUNCHER = Repository.path("maelstrom/counter");
    private static final Path JAR = Repository.path("counter-node/target/counter-node-app.jar");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String INIT =
            message("c0", "\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n0\",\"node_ids\":[\"n0\"]");

    @TempDir
    Path dir;

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void endAll() {
        started.forEach(Process::destroyForcibly);
    }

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

        Process unbuilt = start(dir.resolve("link two"), List.of());
        assertThat(Await.exit(unbuilt)).isEqualTo(1);
        assertThat(stderr(unbuilt)).contains("the node is not built").contains("counter-node-app.jar").contains("mvn")
                .hasLineCount(1);

        Files.copy(JAR, home.resolve("counter-node/target/counter-node-app.jar"));
        Process help = start(dir.resolve("link two"), List.of("--help"));
        assertThat(Await.exit(help)).isZero();
        assertThat(stdout(help)).contains("--ack").contains("--gossip-interval").contains("300");
    }

    @Test
    void saysWhatIsWrongWithAnArgument() throws Exception {
        for (List<String> arguments : List.of(List.of("--nonsense"), List.of("--ack", "maybe"),
                List.of("--max-waiting", "0"), List.of("--gossip-interval", "many"), List.of("stray"))) {
            Process node = start(LAUNCHER, arguments);
            assertThat(Await.exit(node)).as("%s", arguments).isEqualTo(2);
            assertThat(stderr(node)).as("%s", arguments).startsWith("counter: ").hasLineCount(1)
                    .contains(arguments.get(arguments.size() - 1)).doesNotContain("Exception");
            assertThat(stdout(node)).isEmpty();
        }
    }

    @Test
    void endsWithItsInput() throws Exception {
        Process node = start(LAUNCHER, List.of());
        OutputStream in = node.getOutputStream();
        send(in, INIT);
        send(in, message("c1", "\"type\":\"add\",\"delta\":3,\"msg_id\":2"));
        in.close();
        assertThat(Await.exit(node)).isZero();
        List<JsonNode> output = messages(node);
        assertThat(output.get(0).get("body").get("type").textValue()).isEqualTo("init_ok");
        // The add can't be confirmed any more, and its client is told so rather than left alone.
        assertThat(output.get(output.size() - 1).get("body").get("in_reply_to").intValue()).isEqualTo(2);
        assertThat(output.get(output.size() - 1).get("body").get("type").textValue()).isEqualTo("error");
    }

    @Test
    void endsOnSigterm() throws Exception {
        Process node = start(LAUNCHER, List.of());
        send(node.getOutputStream(), INIT);
        BufferedReader out = node.inputReader(UTF_8);
        assertThat(out.readLine()).contains("init_ok");
        node.toHandle().destroy(); // Process.destroy would close our end of its pipes as well
        assertThat(Await.exit(node)).isEqualTo(143);
        assertThat(stderr(node)).isEmpty();
    }

    @Test
    void stopsLoudlyWhenItsSlotIsClaimedByAnother() throws Exception {
        Process node = start(LAUNCHER, List.of());
        OutputStream in = node.getOutputStream();
        BufferedReader out = node.inputReader(UTF_8);
        send(in, INIT);
        confirmCas(in, out);
        send(in, message("c1", "\"type\":\"add\",\"delta\":3,\"msg_id\":2"));
        JsonNode commit = next(out, "cas");
        send(in, message("seq-kv", "\"type\":\"error\",\"code\":22,\"in_reply_to\":"
                + commit.get("body").get("msg_id")));
        JsonNode read = next(out, "read");
        send(in, message("seq-kv", "\"type\":\"read_ok\",\"value\":{\"owner\":\"thief\",\"total\":0},\"in_reply_to\":"
                + read.get("body").get("msg_id")));
        assertThat(next(out, "error").get("body").get("code").intValue()).isEqualTo(13);
        assertThat(Await.exit(node)).isEqualTo(1);
        assertThat(stderr(node)).hasLineCount(1).contains("another process has claimed");
    }

    @Test
    void survivesALotOfNonsense() throws Exception {
        Process node = start(LAUNCHER, List.of());
        OutputStream in = node.getOutputStream();
        BufferedReader out = node.inputReader(UTF_8);
        send(in, INIT);
        confirmCas(in, out);
        byte[] large = new byte[3 << 20];
        Arrays.fill(large, (byte) '[');
        in.write(large);
        in.write('\n');
        for (int i = 0; i < 5_000; i++) {
            send(in, "nonsense " + i);
        }
        send(in, message("c1", "\"type\":\"read\",\"msg_id\":77"));
        assertThat(next(out, "read_ok").get("body").get("in_reply_to").intValue()).isEqualTo(77);
        in.close();
        assertThat(Await.exit(node)).isZero();
        String stderr = stderr(node);
        assertThat(stderr).contains("skipped a line of 3145728 bytes").contains("nonsense 0");
        assertThat(stderr.lines().count()).as("warnings are limited").isLessThan(200);
    }

    /** The first lambda would cost a cold node as much as two hundred requests. */
    @Test
    void linksNoLambdasToCommitGossipAndLookUp() throws Exception {
        Path classes = dir.resolve("classes");
        Process node = start(LAUNCHER, List.of(), "-Xlog:class+load:file=" + classes);
        OutputStream in = node.getOutputStream();
        BufferedReader out = node.inputReader(UTF_8);
        send(in, INIT.replace("]", ",\"n1\"]"));
        confirmCas(in, out);
        send(in, message("c1", "\"type\":\"add\",\"delta\":3,\"msg_id\":2"));
        confirmCas(in, out);
        next(out, "add_ok");
        next(out, "gossip");
        next(out, "read");
        assertThat(Files.readString(classes)).contains("gcounter.node.flusher.Flusher ")
                .doesNotContainPattern("gcounter\\S*Lambda");
    }

    private Process start(Path launcher, List<String> arguments) throws IOException {
        return start(launcher, arguments, "");
    }

    private Process start(Path launcher, List<String> arguments, String javaOptions) throws IOException {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).directory(dir.toFile());
        builder.environment().put("XDG_CACHE_HOME", dir.resolve("cache").toString());
        builder.environment().put("COUNTER_JAVA_OPTS", javaOptions);
        Process process = builder.start();
        started.add(process);
        return process;
    }

    private static String message(String source, String body) {
        return "{\"src\":\"" + source + "\",\"dest\":\"n0\",\"body\":{" + body + "}}";
    }

    private static void send(OutputStream in, String line) throws IOException {
        in.write((line + "\n").getBytes(UTF_8));
        in.flush();
    }

    /** The store carries out the node's next CAS. */
    private static void confirmCas(OutputStream in, BufferedReader out) throws IOException {
        JsonNode call = next(out, "cas");
        send(in, message("seq-kv", "\"type\":\"cas_ok\",\"in_reply_to\":" + call.get("body").get("msg_id")));
    }

    private static JsonNode next(BufferedReader out, String type) throws IOException {
        while (true) {
            JsonNode message = JSON.readTree(out.readLine());
            if (message.get("body").get("type").textValue().equals(type)) {
                return message;
            }
        }
    }

    private static List<JsonNode> messages(Process process) throws IOException {
        List<JsonNode> messages = new ArrayList<>();
        for (String line : stdout(process).lines().toList()) {
            messages.add(JSON.readTree(line));
        }
        return messages;
    }

    private static String stdout(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    private static String stderr(Process process) throws IOException {
        return new String(process.getErrorStream().readAllBytes(), UTF_8);
    }
}
