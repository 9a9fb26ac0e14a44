package gcounter.maelstrom.endtoend;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** The base class of tests that run a {@link Workbench}. It checks that no process is left behind. */
abstract class WorkbenchTest {
    @TempDir
    Path directory;

    Workbench workbench;

    /** Adds the workbench's stderr to a failure, because a wrong exit status alone does not show its reason. */
    @RegisterExtension
    final TestExecutionExceptionHandler showStderr = (context, failure) -> {
        if (failure instanceof TestAbortedException) {
            throw failure;
        }
        AssertionError explained = new AssertionError(failure + "\nThe workbench's stderr:\n" + workbench.err, failure);
        explained.setStackTrace(failure.getStackTrace()); // Maven's summary takes the test's name from it
        throw explained;
    };

    @BeforeEach
    void prepare() throws Exception {
        workbench = new Workbench(directory);
    }

    @AfterEach
    void nobodyIsLeft() {
        workbench.awaitNoneLeft();
    }
}
