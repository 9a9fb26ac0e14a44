package gcounter.maelstrom.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the CPU time of nodes that work for a while, report it, and then wait for their stdin to close. */
class ClusterTest {
    private static final String WORK = "i=0; while [ $i -lt 200000 ]; do i=$((i+1)); done; times >&2; echo done; ";
    /** An upper bound that rejects NaN, which compares as greater than all numbers. */
    private static final double MOST = 60;

    @TempDir
    private Path directory;

    private final Inbox inbox = new Inbox();
    private final List<NodeEvent> events = new ArrayList<>();
    private final Cluster cluster = new Cluster(inbox);
    private Path worker;

    @BeforeEach
    void writeWorker() throws IOException {
        Needs.linux();
        worker = script("worker", WORK + "read -r line");
    }

    @AfterEach
    void kill() {
        cluster.kill();
    }

    private Path script(String name, String commands) throws IOException {
        return Programs.write(directory.resolve(name), "#!/bin/sh\n" + commands + "\n");
    }

    private void start(Path script) throws IOException {
        cluster.start("n0", List.of(script.toString()), Map.of(), directory.resolve("log"), null, false);
    }

    /** Waits for an event of this kind. */
    private void await(Class<? extends NodeEvent> kind) {
        Await.until("a " + kind.getSimpleName(), () -> {
            inbox.drain(events::add);
            return events.stream().anyMatch(kind::isInstance);
        }, () -> events);
        assertThat(events).filteredOn(kind::isInstance).hasSize(1);
        events.removeIf(kind::isInstance);
    }

    /** Waits until a node has done its work. */
    private void awaitWork() {
        await(NodeEvent.Unparsable.class);
    }

    private double stop() throws InterruptedException {
        cluster.stop(Cluster.GRACE);
        assertThat(cluster.cpuSeconds()).hasSize(1);
        return cluster.cpuSeconds().get(0);
    }

    /** The CPU time that the shells have reported, minus a margin for rounding. */
    private double told() throws IOException {
        double seconds = 0;
        List<String> times = Files.readAllLines(directory.resolve("log")).stream()
                .filter(line -> line.matches("\\d+m.*")).toList();
        for (int i = 0; i < times.size(); i += 2) { // the second line is of their children
            String[] user = times.get(i).split("[ ms]+");
            seconds += 60 * Double.parseDouble(user[0]) + Double.parseDouble(user[1]) - 0.02;
        }
        assertThat(seconds).isPositive();
        return seconds;
    }

    @Test
    void aNodeHasItsProcessorTime() throws Exception {
        start(worker);
        awaitWork();
        assertThat(stop()).isBetween(told(), MOST);
    }

    @Test
    void aNodeWorksUntilItWaits() throws Exception {
        start(worker);
        awaitWork();
        assertThat(cluster.isWorking(0)).isTrue();
        assertThat(cluster.isWorking(0)).isFalse();
    }

    @Test
    void countsCpuTimeFromBeforeARestart() throws Exception {
        start(worker);
        for (int i = 0; i < 3; i++) {
            awaitWork();
            assertThat(cluster.kill(0)).isTrue();
            cluster.restart(0, "again");
        }
        awaitWork();
        assertThat(stop()).isBetween(told(), MOST);
    }

    @Test
    void countsCpuTimeOfChildProcesses() throws Exception {
        start(script("launcher", worker + "\necho ended"));
        awaitWork();
        assertThat(stop()).isBetween(told(), MOST);
    }

    @Test
    void cpuTimeIsUnknownAfterACrash() throws Exception {
        start(script("short", "echo done"));
        await(NodeEvent.Exited.class);
        assertThat(stop()).isNaN();
    }

    @Test
    void logsStderrAndShowsItOnRequest() throws Exception {
        Path talker = script("talker", "echo one >&2; echo two >&2");
        List<String> shown = new ArrayList<>();
        for (Consumer<String> console : Arrays.<Consumer<String>>asList(null, shown::add)) {
            Path log = directory.resolve("log" + (console == null));
            cluster.start("n0", List.of(talker.toString()), Map.of(), log, console, false);
            await(NodeEvent.Exited.class);
            assertThat(log).hasContent("one\ntwo");
        }
        assertThat(shown).isEqualTo(cluster.lastStderr(1)).containsExactly("one", "two");
    }
}
