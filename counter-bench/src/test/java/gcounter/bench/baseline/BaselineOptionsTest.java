package gcounter.bench.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.rehearsal.Rehearsal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BaselineOptionsTest {
    private static final BaselineOptions EXPECTED = new BaselineOptions(7, List.of("--slots", "1"));

    private static BaselineOptions read(String... args) {
        return BaselineOptions.read("mutex-node", List.of(args));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--rehearsal 7 --slots 1", "--slots 1 --rehearsal=7", "--slots 1 --rehearsal +7",
        "--rehearsal 7 -- --slots 1"})
    void takesTheRehearsalAndListsTheRest(String line) {
        assertThat(read(line.split(" "))).isEqualTo(EXPECTED);
    }

    @Test
    void readsAnArgumentFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("options"), "--slots 1 --rehearsal 7");

        assertThat(read("@" + file)).isEqualTo(EXPECTED);
    }

    @Test
    void hasTheNodesDefault() {
        assertThat(read()).isEqualTo(new BaselineOptions(Rehearsal.MILLIS, List.of()));
    }
}
