package gcounter.maelstrom.web;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.run.TestProcess;
import gcounter.maelstrom.store.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunTest {
    /** Ends as a test does after {@code kill -9}. */
    static final class Killed {
        private Killed() {}

        public static void main(String[] arguments) throws IOException {
            System.out.println(TestDirectory.ANNOUNCEMENT + Files.createDirectories(Path.of("store/g-counter/x")));
            Runtime.getRuntime().halt(137);
        }
    }

    @Test
    void aKilledTestDoesNotStayRunning(@TempDir Path directory) {
        Run run = new Run(1, "", List.of(), new TestProcess(Killed.class.getName()), directory.resolve("log"),
                new TestIndex(directory.resolve("store")));

        run.carryOut(directory);

        assertThat(run.results()).hasValue(directory.resolve("store/g-counter/x"));
        assertThat(run.ending().orElseThrow().banner().text()).contains("failed", "signal 9");
    }
}
