package gcounter.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The node's README leads a reader to files and methods that exist. */
class WayOfAnAddTest {
    /** The file and the methods in a row of the table. */
    private static final Pattern STEP = Pattern.compile("\\| `(\\w+/\\w+)` \\| `(.+?)` \\|");

    @Test
    void eachStepNamesAFileAndItsMethods() throws IOException {
        List<MatchResult> steps = STEP.matcher(Files.readString(Path.of("README.md"))).results().toList();

        assertThat(steps).map(step -> step.group(1)).contains("intake/Intake");
        for (MatchResult step : steps) {
            Path file = Path.of("src/main/java/gcounter/node", step.group(1) + ".java");
            for (String method : step.group(2).split("`, `", -1)) {
                assertThat(file).content().containsPattern("(?m)^    \\w[\\w ]* " + method + "\\(");
            }
        }
    }
}
