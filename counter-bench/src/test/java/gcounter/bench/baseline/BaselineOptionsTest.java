package gcounter.bench.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import gcounter.node.rehearsal.Rehearsal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BaselineOptionsTest {
    private static final BaselineOptions EXPECTED = new BaselineOptions(7, List.of("--slots", "1"));

    private static BaselineOptions read(String... args) {
        return BaselineOptions.read(List.of(args));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--rehearsal 7 --slots 1", "--slots 1 --rehearsal=7", "--slots 1 --rehearsal +7"})
    void takesTheRehearsalAndListsTheRest(String line) {
        assertThat(read(line.split(" "))).isEqualTo(EXPECTED);
    }

    @ParameterizedTest
    @CsvSource({"--rehearsal -1, -1", "--rehearsal=soon, soon", "--slots 1 --rehearsal, ''"})
    void namesAnInvalidTime(String line, String value) {
        assertThatIllegalArgumentException().isThrownBy(() -> read(line.split(" ")))
                .withMessageStartingWith("--rehearsal must be").withMessageEndingWith("not '" + value + "'");
    }

    @Test
    void hasTheNodesDefault() {
        assertThat(read()).isEqualTo(new BaselineOptions(Rehearsal.MILLIS, List.of()));
    }
}
