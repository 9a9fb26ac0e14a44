package gcounter.services.tls;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A change of any one file counts, whatever its time. */
class ReloadingSslContextTest {
    private static final FileTime OLD = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));

    private final List<String> log = new ArrayList<>();
    @TempDir
    private Path directory;
    private List<Path> files;
    private SslContext context;

    @BeforeEach
    void load() throws Exception {
        Credentials credentials = new TestAuthority(directory).issue("n0");
        files = List.of(credentials.authority(), credentials.certificate(), credentials.key());
        context = new ReloadingSslContext(credentials, credentials::server, (kind, sentence) -> log.add(sentence));
    }

    @Test
    void reloadsAFileThatIsOlderThanTheOthers() throws IOException {
        for (Path file : files) {
            Files.setLastModifiedTime(file, OLD);

            assertReloadsOnce();
        }
    }

    @Test
    void reloadsAFileThatWasMovedThereWithTheSameTime() throws IOException {
        for (Path file : files) {
            Path copy = Files.copy(file, directory.resolve("copy"));
            Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
            Files.move(copy, file, REPLACE_EXISTING);

            assertReloadsOnce();
        }
    }

    @Test
    void keepsTheOldCertificatesWhileAFileIsMissing() throws IOException {
        Files.delete(files.get(1));

        assertThat(context.newEngine(ByteBufAllocator.DEFAULT).getNeedClientAuth()).isTrue();
        assertThat(log).singleElement().asString().contains("the old ones stay", "there is no file");
    }

    @Test
    void keepsTheOldCertificatesIfTheNewChainIsOutOfOrder() throws IOException {
        Path chain = files.get(1);
        Files.writeString(chain, Files.readString(chain).repeat(2));

        assertThat(context.newEngine(ByteBufAllocator.DEFAULT).getNeedClientAuth()).isTrue();
        assertThat(log).singleElement().asString().contains("the old ones stay", chain + "' has 'CN=n0' twice");
    }

    private void assertReloadsOnce() {
        log.clear();
        context.newEngine(ByteBufAllocator.DEFAULT);
        context.newEngine(ByteBufAllocator.DEFAULT);
        assertThat(log).containsExactly("New certificates are in use.");
    }
}
