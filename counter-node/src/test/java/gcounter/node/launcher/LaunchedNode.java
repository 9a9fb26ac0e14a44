package gcounter.node.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import gcounter.testkit.Repository;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A node's process, for which a test plays clients and store. */
final class LaunchedNode implements AutoCloseable {
    static final Path LAUNCHER = Repository.path("maelstrom/counter");
    static final String INIT =
            message("c0", "\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n0\",\"node_ids\":[\"n0\"]");

    private static final ObjectMapper JSON = new ObjectMapper();

    final Process process;
    final BufferedReader out;
    /** The calls that were answered, without their ids. */
    private final Set<JsonNode> answered = new HashSet<>();

    LaunchedNode(ProcessBuilder command) throws IOException {
        process = command.start();
        out = process.inputReader(UTF_8);
    }

    /** @param directory the working directory, which also takes the launcher's cache */
    static ProcessBuilder command(Path directory, Path launcher, String... arguments) {
        List<String> words = new ArrayList<>(List.of(launcher.toString()));
        words.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile());
        builder.environment().put("XDG_CACHE_HOME", directory.resolve("cache").toString());
        builder.environment().remove("COUNTER_JAVA_OPTS");
        return builder;
    }

    static String message(String source, String body) {
        return "{\"src\":\"" + source + "\",\"dest\":\"n0\",\"body\":{" + body + "}}";
    }

    /** Sends the lines with one write. */
    void send(String... lines) throws IOException {
        process.getOutputStream().write((String.join("\n", lines) + "\n").getBytes(UTF_8));
        process.getOutputStream().flush();
    }

    /** Answers a call of the node, as the store. */
    void answer(JsonNode call, String body) throws IOException {
        answered.add(withoutId(call));
        send(message("seq-kv", body + ",\"in_reply_to\":" + call.get("msg_id")));
    }

    /** The store carries out the node's next CAS. */
    void confirmCas() throws IOException {
        answer(next("cas"), "\"type\":\"cas_ok\"");
    }

    /** The body of the node's next message. */
    JsonNode next() throws IOException {
        String line = out.readLine();
        if (line == null) {
            throw new AssertionError("the node has ended: " + stderr());
        }
        return JSON.readTree(line).get("body");
    }

    /** The body of its next message of this type. On a busy machine a node repeats calls: those are skipped. */
    JsonNode next(String type) throws IOException {
        JsonNode body = next();
        while (!body.get("type").stringValue().equals(type) || answered.contains(withoutId(body))) {
            body = next();
        }
        return body;
    }

    private static JsonNode withoutId(JsonNode body) {
        return body.asObject().deepCopy().without("msg_id");
    }

    void closeStdin() throws IOException {
        process.getOutputStream().close();
    }

    /** Sends SIGTERM. {@code Process.destroy} would close our ends of the pipes as well. */
    void terminate() {
        process.toHandle().destroy();
    }

    /** The rest of the output. */
    List<String> stdout() {
        return out.lines().toList();
    }

    String stderr() throws IOException {
        return new String(process.getErrorStream().readAllBytes(), UTF_8);
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
