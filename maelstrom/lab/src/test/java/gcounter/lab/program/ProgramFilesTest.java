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
    @CsvSource({"counter, true", "taskset -c 0 counter --ack local, true", "npm start, false", "python3, false",
        "java, false", "env, false"})
    void findsTheProgramThatAWrapperTakesFromThePath(String command, boolean counts) throws IOException {
        Path bin = Files.createDirectories(directory.resolve("far/away"));
        for (String name : List.of("counter", "npm", "python3", "java")) {
            assertThat(Files.writeString(bin.resolve(name), "first").toFile().setExecutable(true)).isTrue();
        }
        Path wrapper = Files.writeString(directory.resolve("start"), "#!/bin/sh\nexec " + command + " \"$@\"");

        assertThat(ProgramFiles.of(wrapper, Map.of("PATH", bin + ":/usr/bin")).files())
                .containsExactlyElementsOf(counts ? List.of(bin.resolve("counter"), wrapper) : List.of(wrapper));
    }
}
