package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramFilesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"exec counter, true", "exec taskset -c 0 counter --ack local, true", "counter $OPTS, true",
        "exec npm --silent start --, false", "exec ./other/counter, false"})
    void findsOnlyOurLauncherOnThePath(String command, boolean counts) throws IOException {
        Path bin = Files.createDirectories(directory.resolve("far/away"));
        Map<String, String> programs =
                Map.of("counter", "run counter/target/counter-app.jar $COUNTER_JAVA_OPTS", "npm", "run");
        for (Map.Entry<String, String> program : programs.entrySet()) {
            Path file = Files.writeString(bin.resolve(program.getKey()), "#!/bin/sh\n" + program.getValue());
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
        Path wrapper = Files.writeString(directory.resolve("start"), "#!/bin/sh\n" + command + " \"$@\"");

        assertThat(ProgramFiles.of(wrapper, Map.of("PATH", bin + ":/usr/bin")).files())
                .containsExactlyElementsOf(counts ? List.of(bin.resolve("counter"), wrapper) : List.of(wrapper));
    }
}
