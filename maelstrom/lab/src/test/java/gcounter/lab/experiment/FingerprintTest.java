package gcounter.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FingerprintTest {
    @TempDir
    private Path directory;

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    @ParameterizedTest
    @CsvSource({"a/b/c/d/e/bin/launcher, true", "a/b/c/d/e/lib/node.jar, true", "a/b/c/d/e/a.out, true",
        "far/away.py, true", "a/b/c/d/e/node.log, false", "a/b/c/d/e/doc/notes.md, false"})
    void noticesAChangeOfWhatAWrapperRuns(String changed, boolean isNoticed) throws IOException {
        List<String> plain = List.of("lib/node.jar", "a.out", "node.log", "doc/notes.md");
        for (String name : plain) {
            write("a/b/c/d/e/" + name, "first");
        }
        write("a/b/c/d/e/bin/launcher", "#!/bin/sh\n# See doc/notes.md\nexec java -jar $home/lib/node.jar\n");
        Path wrapper = write("a/b/c/d/e/wrapper", "#!/bin/sh\n./a.out </proc/uptime | " + write("far/away.py", "first")
                + " | \"$(dirname \"$0\")\"/bin/launcher 2>node.log\n");
        Fingerprint fingerprint = new Fingerprint(List.of(wrapper));

        Path file = write(changed, "second");
        Throwable failure = catchThrowable(() -> fingerprint.requireUnchanged("Start again."));

        if (isNoticed) {
            assertThat(failure).hasMessageStartingWith(file + " has changed");
        } else {
            assertThat(failure).isNull();
        }
    }
}
