package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The base class of tests that run a {@link Workbench}. It checks that no process is left behind. */
abstract class WorkbenchTest {
    @TempDir
    Path directory;

    Workbench workbench;

    @BeforeEach
    void prepare() throws Exception {
        workbench = new Workbench(directory);
    }

    /** A process that was killed stays listed for a moment, and for longer on a busy machine. */
    @AfterEach
    void nobodyIsLeft() throws Exception {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
        while (!workbench.left().isEmpty() && System.nanoTime() < deadline) {
            Thread.sleep(20);
        }
        assertThat(workbench.left()).isEmpty();
    }
}
