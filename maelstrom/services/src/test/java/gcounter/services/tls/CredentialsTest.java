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
import java.security.Security;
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

    @Test
    void acceptsAKeyThatSpellsOutItsCurve() throws Exception {
        Needs.program("openssl");
        openssl("ec -param_enc explicit -in " + good.key().getFileName() + " -out explicit.key");
        assertUsable(new Credentials(good.authority(), good.certificate(), directory.resolve("explicit.key")));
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
    @ValueSource(strings = {"pkcs8 -topk8", "ec -aes128"})
    void namesEncryptedKeysWithTheRemedy(String command) throws Exception {
        Needs.program("openssl");
        openssl("ecparam -name prime256v1 -genkey -out own.key");
        openssl(command + " -in own.key -passout pass:secret -out locked.key");
        assertUnusable(new Credentials(good.authority(), good.certificate(), directory.resolve("locked.key")),
                "locked.key' is encrypted, and there is nobody to type its password: write it without one");
    }

    @Test
    void namesAKeyOfAnotherProgram() throws Exception {
        Files.writeString(good.key(), block("OPENSSH PRIVATE KEY"));
        assertUnusable(good, "of a kind that TLS does not use: unrecognised object: OPENSSH PRIVATE KEY");
    }

    private static String block(String label) {
        return "-----BEGIN " + label + "-----\nAAAA\n-----END " + label + "-----\n";
    }

    @Test
    void ignoresOtherBlocksAndCommentsInAnyEncoding() throws Exception {
        for (Path file : List.of(good.authority(), good.certificate(), good.key())) {
            String text = "für mich, not -----BEGIN CERTIFICATE-----\n" + block("DH PARAMETERS")
                    + block("PGP SIGNATURE").replace("AAAA", "=?") + Files.readString(file)
                    + block("CERTIFICATE").replaceAll("(?m)^", "# ");
            Files.writeString(file, text, StandardCharsets.ISO_8859_1);
        }
        assertUsable(good);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n    ", "\n\ufeff"})
    void findsEachCertificateWhateverPrecedesItOnItsLine(String between) throws Exception {
        String chain = Files.readString(good.certificate()).strip() + between + Files.readString(good.authority());
        Path file = Files.writeString(directory.resolve("chain.pem"), chain);
        assertThat(new PemFile(file).certificates()).hasSize(2);
    }

    /** FIRST, BODY and LAST stand for the lines of a certificate, and WIDE for all of it in UTF-16. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FIRST~BODY~LAST                  | 2
            -----BEGIN X509 CERTIFICATE-----~BODY~-----END X509 CERTIFICATE----- | 2
            ; old: FIRST~; COMMENTED~; LAST  | 1
            ---END CORPORATE ROOTS---        | 1
            ;;;;FIRST~BODY~LAST              | damaged block
            —–BEGIN CERTIFICATE—–~BODY~—–END CERTIFICATE—– | damaged block
            WIDE                             | damaged block
            -----BEGIN Certificate-----~BODY~-----END Certificate----- | is damaged
            -----BEGIN CMS-----~BODY~-----END CMS-----           | openssl cms
            from FIRST to LAST               | 1
            IssuedFIRST~BODY~LAST            | damaged block
            ; IssuedFIRST~BODY~LAST          | damaged block
            > FIRST~> BODY~> LAST            | damaged block
            FIRST~BODY                       | damaged block
            BODY~LAST                        | damaged block
            ----BEGIN CERTIFICATE-----~BODY~LAST | damaged block
            -----BEGIN TRUSTED CERTIFICATE-----~BODY~-----END TRUSTED CERTIFICATE----- | openssl x509
            -----BEGIN PKCS7-----~BODY~-----END PKCS7-----       | openssl pkcs7
            -----BEGIN X509 CRL-----~BODY~-----END X509 CRL----- | X509 CRL
            """)
    void usesEachBlockThatIsNotCommentedOutOrRefusesTheFile(String layout, String outcome) throws Exception {
        String whole = Files.readString(good.authority());
        String body = whole.replaceAll("--.*", "").strip();
        String other = layout.replace("~", "\n").replace("FIRST", "-----BEGIN CERTIFICATE-----")
                .replace("LAST", "-----END CERTIFICATE-----").replace("WIDE", String.join("\0", whole.split("", -1)))
                .replace("COMMENTED", body.replace("\n", "\n; ")).replace("BODY", body);

        for (String bundle : List.of(whole + other, other + "\n" + whole)) {
            Path file = Files.writeString(directory.resolve("bundle.pem"), bundle);
            if (outcome.matches("\\d")) {
                assertThat(new PemFile(file).certificates()).hasSize(Integer.parseInt(outcome));
            } else {
                assertUnusable(new Credentials(file, good.certificate(), good.key()), outcome);
            }
        }
    }

    @Test
    void namesTheKindOfAKeyThatItDoesNotSupport() throws Exception {
        Needs.program("openssl");
        openssl("req -x509 -newkey rsa-pss -nodes -days 1 -subj /CN=own -keyout own.key -out own.pem");

        Path certificate = directory.resolve("own.pem");
        assertUnusable(new Credentials(certificate, certificate, directory.resolve("own.key")), "kind RSASSA-PSS");
    }

    @Test
    void namesTheEncodingsThatItReads() throws Exception {
        Files.writeString(good.key(), Files.readString(good.key()), StandardCharsets.UTF_16LE);
        assertUnusable(good, "holds no private key in the form PEM, which is text in UTF-8, or in UTF-16 with a byte");
    }

    @Test
    void installsNoProvider() throws Exception {
        assertUsable(good);
        assertThat(Security.getProviders()).noneMatch(provider -> provider.getName().startsWith("BC"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA", "Ed25519"})
    void aKeyOfAnotherCertificateIsRefused(String algorithm) throws Exception {
        Credentials other = authority.issue("n1", "n1", Duration.ofDays(1), TestAuthority.newKeys(algorithm));
        assertUnusable(new Credentials(good.authority(), good.certificate(), other.key()),
                "is not that of the certificate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"A\n-----END CERTIFICATE-----\n", "AAAA\n-----END CERTIFICATE-----\n"})
    void namesAFileWithADamagedCertificate(String rest) throws Exception {
        Files.writeString(good.certificate(), "-----BEGIN CERTIFICATE-----\n" + rest);
        assertUnusable(good, "'" + good.certificate() + "' holds a certificate that is damaged");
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
