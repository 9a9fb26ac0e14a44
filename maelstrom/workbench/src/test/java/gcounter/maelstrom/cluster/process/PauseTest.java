package gcounter.maelstrom.cluster.process;

import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PauseTest {
    private final List<Process> sleepers = new ArrayList<>();

    @BeforeEach
    void sleep() throws IOException {
        Needs.linux();
        for (int i = 0; i < 3; i++) {
            sleepers.add(new ProcessBuilder("sleep", "600").start());
        }
    }

    @AfterEach
    void wake() {
        sleepers.forEach(Process::destroyForcibly);
    }

    private List<Long> pids(int... places) {
        List<Long> pids = new ArrayList<>();
        for (int place : places) {
            pids.add(sleepers.get(place).pid());
        }
        return pids;
    }

    /** Waits until exactly these processes are stopped. */
    private void expectStopped(int... places) throws Exception {
        List<Long> expected = pids(places);
        Await.value("these stopped processes: " + expected, this::stopped, expected::equals);
    }

    private List<Long> stopped() throws IOException {
        List<Long> stopped = new ArrayList<>();
        for (long pid : pids(0, 1, 2)) {
            if (Files.readString(Path.of("/proc/" + pid + "/stat")).contains(") T ")) {
                stopped.add(pid);
            }
        }
        return stopped;
    }

    @Test
    void stopsProcessesAndContinuesThem() throws Exception {
        Pause two = new Pause(pids(0, 2));
        expectStopped(0, 2);
        Pause one = new Pause(pids(1));
        expectStopped(0, 1, 2);
        two.end();
        expectStopped(1);
        one.end();
        expectStopped();
    }

    @Test
    void ignoresProcessesThatHaveExited() throws Exception {
        Await.exit(sleepers.get(1).destroyForcibly());
        List<Long> pids = pids(1, 0);
        sleepers.set(1, new ProcessBuilder("sleep", "600").start());
        Pause pause = new Pause(pids);
        expectStopped(0);
        pause.end();
        expectStopped();
    }
}
