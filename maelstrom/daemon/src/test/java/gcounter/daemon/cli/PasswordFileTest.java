package gcounter.daemon.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordFileTest {
    private final List<String> log = new ArrayList<>();
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAFileAsWindowsSavesIt(String charset) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "\uFEFFgrüß\r\n", Charset.forName(charset));
        assertThat(new PasswordFile(file, (kind, sentence) -> log.add(sentence)).get()).isEqualTo("grüß");
    }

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
