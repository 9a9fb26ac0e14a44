package gcounter.maelstrom.released;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The exit statuses of commands that reach no verdict. {@link StoredTestsTest} has the verdicts. */
class ExitStatusTest {
    @TempDir
    private Path directory;

    private int run(String... args) {
        PrintWriter nowhere = new PrintWriter(new StringWriter());
        return Main.commandLine(directory).setOut(nowhere).setErr(nowhere).execute(args);
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "test --bin missing", "sweep --bin missing --rate 1", "compare none none",
        "lamport none", "serve --port -1", "load", "nonsense"})
    void badArgumentsEndWith254(String line) {
        assertThat(run(line.split(" "))).isEqualTo(254);
    }

    @Test
    void aTakenPortEndsWith255() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThat(run("serve", "--host", "127.0.0.1", "--port", Integer.toString(taken.getLocalPort())))
                    .isEqualTo(255);
        }
    }
}
