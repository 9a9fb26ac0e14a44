package gcounter.services.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PEM files are read in all usual forms, and an error names the file. */
class CredentialsTest {
    @TempDir
    private Path directory;
    private TestAuthority authority;
    private Credentials good;

    @BeforeEach
    void issue() throws Exception {
        authority = new TestAuthority(directory);
        good = authority.issue("n0");
    }

    @Test
    void goodOnesMakeBothSides() throws Exception {
        assertThat(good.server().isServer()).isTrue();
        assertThat(good.client().isClient()).isTrue();
    }

    @Test
    void aMissingFileIsNamed() {
        assertUnusable(new Credentials(directory.resolve("none"), good.certificate(), good.key()),
                "there is no file '" + directory.resolve("none") + "'");
    }

    @Test
    void whatIsNoCertificateIsNamed() throws Exception {
        Path garbage = Files.writeString(directory.resolve("garbage"), "garbage");
        assertUnusable(new Credentials(good.authority(), garbage, good.key()),
                "'" + garbage + "' holds no certificate");
    }

    /** Openssl writes SEC 1 with the curve before it, and PKCS#1. */
    @ParameterizedTest
    @ValueSource(strings = {"ecparam -name prime256v1 -genkey", "ecparam -name secp384r1 -genkey",
        "genrsa -traditional 2048", "genrsa 2048", "genpkey -algorithm ed25519"})
    void acceptsKeysAsOpensslWritesThem(String command) throws Exception {
        Credentials made = selfSigned(command);
        assertThat(made.server().isServer()).isTrue();
        assertThat(made.client().isClient()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void acceptsFilesAsEditorsSaveThem(String charset) throws Exception {
        for (Path file : List.of(good.authority(), good.certificate(), good.key())) {
            String text = "\ufeffBag Attributes: für mich\n" + Files.readString(file).replace("\n", " \r\n");
            Files.write(file, text.getBytes(charset));
        }
        assertThat(good.server().isServer()).isTrue();
        assertThat(good.client().isClient()).isTrue();
    }

    @Test
    void acceptsCertificateAndKeyInOneFile() throws Exception {
        Path both = Files.writeString(directory.resolve("both.pem"),
                Files.readString(good.key()) + Files.readString(good.certificate()));
        assertThat(new Credentials(good.authority(), both, both).server().isServer()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"genrsa -traditional -aes128 -passout pass:secret 2048",
        "genpkey -algorithm ed25519 -aes128 -pass pass:secret"})
    void namesEncryptedKeysWithTheRemedy(String command) throws Exception {
        TestAuthority.openssl(directory, command.replaceFirst(" ", " -out locked.key "));
        assertUnusable(new Credentials(good.authority(), good.certificate(), directory.resolve("locked.key")),
                "locked.key' is encrypted, and there is nobody to type its password: write it without one");
    }

    private Credentials selfSigned(String command) throws Exception {
        TestAuthority.openssl(directory, command.replaceFirst(" ", " -out own.key "));
        TestAuthority.openssl(directory, "req -x509 -days 1 -subj /CN=own -key own.key -out own.pem");
        Path certificate = directory.resolve("own.pem");
        return new Credentials(certificate, certificate, directory.resolve("own.key"));
    }

    @Test
    void aKeyOfAnotherCertificateIsRefused() throws Exception {
        Credentials other = authority.issue("n1");
        assertUnusable(new Credentials(good.authority(), good.certificate(), other.key()),
                "is not that of the certificate");
    }

    @Test
    void namesAFileWithDamagedBase64() throws Exception {
        Files.writeString(good.certificate(), "-----BEGIN CERTIFICATE-----\nA\n-----END CERTIFICATE-----\n");
        assertUnusable(good, "holds damaged Base64");
    }

    @Test
    void anExpiredCertificateIsRefused() throws Exception {
        assertUnusable(authority.issue("n0", -1), "has expired at ");
    }

    private static void assertUnusable(Credentials credentials, String clause) {
        assertThatThrownBy(() -> credentials.server()).isInstanceOf(IOException.class).hasMessageContaining(clause);
        assertThatThrownBy(credentials::client).isInstanceOf(IOException.class).hasMessageContaining(clause);
    }
}
