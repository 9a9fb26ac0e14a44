package gcounter.bench.tool.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnFilesTest {
    @TempDir
    private Path directory;

    /** A second name of the old file would show any write into it. */
    @Test
    void replacesAReportInOneStep() throws IOException {
        Path report = directory.resolve("report.md");
        new OwnFiles(directory).write(Map.of(report, "first"));
        Path old = Files.createLink(directory.resolve("old"), report);

        new OwnFiles(directory).write(Map.of(report, "second"));

        assertThat(report).hasContent("second");
        assertThat(old).hasContent("first");
    }

    @Test
    void keepsAReportPrivate() throws IOException {
        Set<PosixFilePermission> mine = PosixFilePermissions.fromString("rw-------");
        Path report = Files.createFile(directory.resolve("report.md"), PosixFilePermissions.asFileAttribute(mine));

        new OwnFiles(directory).write(Map.of(report, "text"));

        assertThat(Files.getPosixFilePermissions(report)).isEqualTo(mine);
    }

    @Test
    void writesThroughALink() throws IOException {
        Path target = Files.createFile(directory.resolve("target"));
        Path link = Files.createSymbolicLink(directory.resolve("report.md"), target);

        new OwnFiles(directory).write(Map.of(link, "text"));

        assertThat(link).isSymbolicLink();
        assertThat(target).hasContent("text");
    }
}
