package gcounter.services.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CommandTextTest {
    @Test
    void quotesWhatAShellWouldTakeApart() {
        assertThat(CommandText.of("my tool", List.of("test", "--bin", "my node", "--nodes", "a,b", "it's", "")))
                .isEqualTo("'my tool' test --bin 'my node' --nodes a,b 'it'\\''s' ''");
    }
}
