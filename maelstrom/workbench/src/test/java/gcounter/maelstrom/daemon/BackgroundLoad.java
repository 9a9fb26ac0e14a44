package gcounter.maelstrom.daemon;

import com.google.common.net.HostAndPort;
import gcounter.daemon.DaemonProcess;
import gcounter.maelstrom.cli.Main;
import gcounter.services.json.Json;
import gcounter.services.tls.Credentials;
import gcounter.testkit.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The command {@code load} on a thread of its own, so that a test can do things to the cluster meanwhile. */
final class BackgroundLoad implements AutoCloseable {
    /** An add in doubt is repeated with its key, so the sum has to be exact. */
    static final List<String> REPEATING = List.of("--retry", "--rate", "100", "--concurrency", "8n");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Future<Integer> exit;
    private final int seconds;

    /**
     * @param seconds how long it adds and reads
     * @param flags   how much, and whether adds in doubt are repeated
     */
    BackgroundLoad(Map<String, HostAndPort> nodes, Credentials client, int seconds, Path directory,
            List<String> flags) {
        this.seconds = seconds;
        List<String> arguments = new ArrayList<>(List.of("load", "--time-limit", Integer.toString(seconds),
                "--recovery-time", "5", "--initial-value", "0"));
        arguments.addAll(flags);
        arguments.addAll(DaemonProcess.flags(client));
        nodes.forEach((name, address) -> arguments.addAll(List.of("--connect", name + "=" + address)));
        exit = thread.submit(() -> Main.commandLine(directory).setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err)).execute(arguments.toArray(String[]::new)));
    }

    /** Waits until all nodes serve, and the first requests go out. */
    void awaitBegin() throws InterruptedException {
        Await.value("the load's start", err::toString,
                text -> text.contains("The counter stands at 0.") || exit.isDone());
    }

    /** Whether it has ended, which before its time means that it has failed. */
    boolean isDone() {
        return exit.isDone();
    }

    /**
     * Waits for the end; answers whether all reads were right, the final ones above all. The command's own verdict
     * minds late replies as well, which a busy machine has.
     */
    boolean isExact() throws Exception {
        exit.get(seconds + Await.DEADLINE.toSeconds(), TimeUnit.SECONDS);
        JsonNode found = results().path("workload");
        return !found.path("final-reads").isEmpty() && found.path("errors").isEmpty()
                && Stream.of("reads-going-down", "reads-below-own-adds", "reads-above-all-adds")
                .allMatch(check -> found.path(check).path("valid?").asBoolean());
    }

    JsonNode results() throws Exception {
        return Json.MAPPER.readTree(out.toString()); // the verdict follows the JSON
    }

    /** All that the command has written. */
    @Override
    public String toString() {
        return err.toString() + out;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
