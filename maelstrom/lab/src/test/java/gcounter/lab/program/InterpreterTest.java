package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterpreterTest {
    @TempDir
    private Path directory;

    @Test
    void aBinaryOfGoIsNoInterpreterWhateverItsName() throws IOException {
        assertThat(Interpreter.identify(node("ELF\0\4\0\0\0Go\0\0"))).isEmpty();
        assertThat(Interpreter.identify(node("\0 Go build ID: \"a/b\""))).isEmpty();
        assertThat(Interpreter.identify(node("ELF\0\3\0\0\0GNU\0"))).singleElement().asString().startsWith("node (");
    }

    private Path node(String bytes) throws IOException {
        return Files.writeString(directory.resolve("node"), bytes);
    }
}
