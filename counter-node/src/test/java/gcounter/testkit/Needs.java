package gcounter.testkit;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/**
 * Skips a test that needs more than a JDK, Maven and a POSIX shell with its utilities, if that is missing. With
 * {@code GCOUNTER_SKIP_NOTHING}, which a whole {@code .ci/run} sets, the test fails instead. Any thread.
 */
public final class Needs {
    private static final String SKIP_NOTHING = "GCOUNTER_SKIP_NOTHING";

    private Needs() {
    }

    /** Returns the program's file on the PATH. */
    public static Path program(String name) {
        Optional<Path> found = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)).findFirst();
        that(found.isPresent(), name + " on the PATH");
        return found.orElseThrow();
    }

    /** For a test that reads the state or CPU time of other processes, or listens on several loopback addresses. */
    public static void linux() {
        that(isLinux(), "Linux");
    }

    /** For a single assertion, in a test whose others hold on any system. */
    public static boolean isLinux() {
        return Files.exists(Path.of("/proc/self/status"));
    }

    /** @param what completes the sentence "This test needs" */
    public static void that(boolean isPresent, String what) {
        String reason = "This test needs " + what;
        if (System.getenv(SKIP_NOTHING) != null) {
            Assertions.assertTrue(isPresent, reason + ", and " + SKIP_NOTHING + " is set");
        }
        Assumptions.assumeTrue(isPresent, reason);
    }
}
