package gcounter.services.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
        assertUsable(good);
    }

    @Test
    void aMissingFileIsNamed() {
        assertUnusable(new Credentials(directory.resolve("none"), good.certificate(), good.key()),
                "there is no file '" + directory.resolve("none") + "'");
    }

    @Test
    void namesAFileThatHoldsNoCertificate() throws Exception {
        Path garbage = Files.writeString(directory.resolve("garbage"), "garbage");
        assertUnusable(new Credentials(good.authority(), garbage, good.key()),
                "'" + garbage + "' holds no certificate");
    }

    @ParameterizedTest
    @CsvSource({"EC, EC PRIVATE KEY", "RSA, RSA PRIVATE KEY", "Ed25519, PRIVATE KEY"})
    void acceptsEachKindOfKeyInEachForm(String algorithm, String oldestLabel) throws Exception {
        KeyPair keys = TestAuthority.newKeys(algorithm);
        Credentials made = authority.issue("n1", "n1", Duration.ofDays(1), keys);
        assertThat(made.key()).content().contains("BEGIN PRIVATE KEY");
        assertUsable(made);

        assertThat(TestAuthority.write(made.key(), keys.getPrivate())).content().contains("BEGIN " + oldestLabel);
        assertUsable(made);
    }

    /** Openssl writes the curve before an EC key. These commands work in OpenSSL and in LibreSSL. */
    @ParameterizedTest
    @ValueSource(strings = {"ecparam -name prime256v1 -genkey", "ecparam -name secp384r1 -genkey", "genrsa 2048"})
    void acceptsKeysAsOpensslWritesThem(String command) throws Exception {
        Needs.program("openssl");
        openssl(command.replaceFirst(" ", " -out own.key "));
        openssl("req -new -x509 -days 1 -subj /CN=own -key own.key -out own.pem");

        Path certificate = directory.resolve("own.pem");
        assertUsable(new Credentials(certificate, certificate, directory.resolve("own.key")));
    }

    private void openssl(String arguments) throws Exception {
        Process process = new ProcessBuilder(("openssl " + arguments).split(" ")).directory(directory.toFile())
                .redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(Await.exit(process)).as("openssl %s: %s", arguments, output).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void acceptsFilesAsEditorsSaveThem(String charset) throws Exception {
        for (Path file : List.of(good.authority(), good.certificate(), good.key())) {
            String text = "\ufeffBag Attributes: für mich\n" + Files.readString(file).replace("\n", " \r\n");
            Files.write(file, text.getBytes(charset));
        }
        assertUsable(good);
    }

    @Test
    void acceptsCertificateAndKeyInOneFile() throws Exception {
        Path both = Files.writeString(directory.resolve("both.pem"),
                Files.readString(good.key()) + Files.readString(good.certificate()));
        assertThat(new Credentials(good.authority(), both, both).server().build().isServer()).isTrue();
    }

    /** PKCS#8 marks an encrypted key in its label, and the older forms in a header. */
    @ParameterizedTest
    @ValueSource(strings = {
        "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n",
        "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\nAAAA\n"
            + "-----END RSA PRIVATE KEY-----\n"})
    void namesEncryptedKeysWithTheRemedy(String pem) throws Exception {
        Path locked = Files.writeString(directory.resolve("locked.key"), pem);
        assertUnusable(new Credentials(good.authority(), good.certificate(), locked),
                "locked.key' is encrypted, and there is nobody to type its password: write it without one");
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

    @Test
    void acceptsAChainInOrder() throws Exception {
        assertUsable(withChain(good.certificate(), good.authority()));
    }

    @Test
    void namesTheCertificateThatIsOutOfOrder() throws Exception {
        assertUnusable(withChain(good.authority(), good.certificate()),
                "chain.pem' has 'CN=n0' after 'CN=test', whose issuer is 'CN=test': put the key's own certificate");
        assertUnusable(withChain(good.certificate(), authority.issue("other").certificate(), good.authority()),
                "chain.pem' has 'CN=other' after 'CN=n0', whose issuer is 'CN=test'");
    }

    @Test
    void namesTheCertificateThatIsThereTwice() throws Exception {
        assertUnusable(withChain(good.certificate(), good.authority(), good.authority()),
                "chain.pem' has 'CN=test' twice");
    }

    private Credentials withChain(Path... certificates) throws IOException {
        StringBuilder chain = new StringBuilder();
        for (Path certificate : certificates) {
            chain.append(Files.readString(certificate));
        }
        return new Credentials(good.authority(), Files.writeString(directory.resolve("chain.pem"), chain), good.key());
    }

    private static void assertUsable(Credentials credentials) throws IOException {
        assertThat(credentials.server().build().isServer()).isTrue();
        assertThat(credentials.client().build().isClient()).isTrue();
    }

    private static void assertUnusable(Credentials credentials, String clause) {
        assertThatThrownBy(() -> credentials.server()).isInstanceOf(IOException.class).hasMessageContaining(clause);
        assertThatThrownBy(credentials::client).isInstanceOf(IOException.class).hasMessageContaining(clause);
    }
}
