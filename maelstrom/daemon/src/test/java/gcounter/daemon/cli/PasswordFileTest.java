package gcounter.daemon.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PasswordFileTest {
    private final List<String> log = new ArrayList<>();
    @TempDir
    private Path directory;

    @Test
    void readsAFileAgainAndKeepsTheLastPasswordWithoutIt() throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "first\n");
        PasswordFile password = new PasswordFile(file, (kind, sentence) -> log.add(sentence));

        Files.writeString(file, "second\n");
        assertThat(password.get()).isEqualTo("second");

        Files.delete(file);
        assertThat(password.get()).isEqualTo("second");
        assertThat(log).singleElement().asString().contains("the last password stays");
    }
}
