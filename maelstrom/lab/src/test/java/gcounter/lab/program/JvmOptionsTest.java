package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JvmOptionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exec java $COUNTER_JAVA_OPTS -jar node.jar                  | COUNTER_JAVA_OPTS
            COUNTER_JAVA_OPTS="-Xmx64m ${COUNTER_JAVA_OPTS:-}" counter  | COUNTER_JAVA_OPTS
            options = os.environ["COUNTER_JAVA_OPTS"]                   | COUNTER_JAVA_OPTS
            COUNTER_JAVA_OPTS=-Xmx64m exec counter                      | JAVA_TOOL_OPTIONS
            exec counter                                                | JAVA_TOOL_OPTIONS
            """)
    void usesAVariableThatReachesTheJvm(String line, String variable, @TempDir Path directory) throws IOException {
        Path wrapper = Files.writeString(directory.resolve("wrapper"), "#!/bin/sh\n" + line);

        assertThat(JvmOptions.of(wrapper, "-XX:+UseG1GC", Map.of())).isEqualTo(Map.entry(variable, "-XX:+UseG1GC"));
    }
}
