package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterpreterTest {
    @TempDir
    private Path directory;

    @Test
    void aBinaryNamedNodeIsAnInterpreterOnlyWithArguments() throws IOException {
        Path node = Files.copy(Path.of("/bin/bash"), directory.resolve("node"), StandardCopyOption.COPY_ATTRIBUTES);

        assertThat(interpreterOf(node.toString())).isEmpty();
        assertThat(interpreterOf(node.toString(), "/dev/stdin")).startsWith("node (checksum ");
    }

    private static String interpreterOf(String... command) throws IOException {
        Process process = new ProcessBuilder(command).start();
        try {
            process.outputWriter().append("echo started\n").flush();
            assertThat(process.inputReader().readLine()).isEqualTo("started");
            return Interpreter.among(Stream.of(process.toHandle()));
        } finally {
            process.destroyForcibly();
        }
    }
}
