package gcounter.services.tls;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change of any one file counts, whatever its time. */
class ReloadingSslContextTest {
    private static final FileTime OLD = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));

    private final List<String> log = new ArrayList<>();
    @TempDir
    private Path directory;
    private TestAuthority authority;
    private List<Path> files;
    private SslContext context;

    @BeforeEach
    void load() throws Exception {
        authority = new TestAuthority(directory);
        Credentials credentials = authority.issue("n0");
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

    @Test
    void takesACertificateOnlyOnceItIsValid() throws IOException {
        authority.postdate(Duration.ofDays(1));
        renew(authority.issue("n0"));
        assertKeepsTheOld("is not valid before");

        authority.postdate(Duration.ofSeconds(2));
        renew(authority.issue("n0"));
        Await.until("the renewal", () -> {
            context.newEngine(ByteBufAllocator.DEFAULT);
            return log.contains("New certificates are in use.");
        }, () -> log);
    }

    /** Both authorities have the same name. */
    @Test
    void keepsTheOldCertificatesIfTheIssuerInTheNewChainHasNotSignedIt() throws IOException {
        renew(new TestAuthority(directory.resolve("other")).issue("n0"));
        Files.writeString(files.get(1), Files.readString(authority.certificate()), StandardOpenOption.APPEND);
        assertKeepsTheOld("has not signed the certificate before it");
    }

    @ParameterizedTest
    @CsvSource({"-1, true, has expired", "10, false, lacks CA:true"})
    void takesAChainOnlyWithAGoodIssuer(int days, boolean isAuthority, String reason) throws IOException {
        renew(authority.issueThrough("n0", days, isAuthority));
        assertKeepsTheOld(reason);

        renew(authority.issueThrough("n0", 10, true));
        assertReloadsOnce();
    }

    @Test
    void takesACertificateOfAnotherAuthorityOnceThatIsTrusted() throws IOException {
        TestAuthority other = new TestAuthority(directory.resolve("other"));
        renew(other.issue("n0"));
        assertKeepsTheOld("is signed by no trusted authority");

        Files.writeString(files.get(0), Files.readString(other.certificate()), StandardOpenOption.APPEND);
        assertReloadsOnce();
    }

    @Test
    void renewsACertificateWhoseAuthorityOnlyOthersTrust() throws IOException {
        Files.copy(new TestAuthority(directory.resolve("clients")).certificate(), directory.resolve("clients.pem"));
        Credentials next = authority.issue("n0");
        Files.move(directory.resolve("clients.pem"), files.get(0), REPLACE_EXISTING);
        assertReloadsOnce();

        renew(next);
        assertReloadsOnce();
    }

    private void renew(Credentials next) throws IOException {
        Files.move(next.certificate(), files.get(1), REPLACE_EXISTING);
        Files.move(next.key(), files.get(2), REPLACE_EXISTING);
    }

    private void assertKeepsTheOld(String reason) {
        context.newEngine(ByteBufAllocator.DEFAULT);
        assertThat(log).singleElement().asString().contains("the old ones stay", reason);
    }

    private void assertReloadsOnce() {
        log.clear();
        context.newEngine(ByteBufAllocator.DEFAULT);
        context.newEngine(ByteBufAllocator.DEFAULT);
        assertThat(log).containsExactly("New certificates are in use.");
    }
}
