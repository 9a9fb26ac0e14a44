package gcounter.maelstrom.endtoend;

import java.nio.file.Path;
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

    @AfterEach
    void nobodyIsLeft() {
        workbench.awaitNoneLeft();
    }
}
