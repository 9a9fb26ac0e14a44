package gcounter.services.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate authority for tests, which writes PEM files. One thread. */
public final class TestAuthority {
    private static final X500Name NAME = new X500Name("CN=test");
    private static final int AUTHORITY_DAYS = 3650;
    private static final int USUAL_DAYS = 10;
    /** Certificates begin this long ago, so that an expired one still ends after it begins. */
    private static final Duration AGE = Duration.ofDays(30);

    private final Path directory;
    private final KeyPair keys = newKeys("EC");
    private int serialNumber;
    private Duration age = AGE;

    /** @param directory where all files go */
    public TestAuthority(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        X509v3CertificateBuilder own = draft(NAME, keys, Duration.ofDays(AUTHORITY_DAYS))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        write(certificate(), sign(own));
    }

    /** Makes the certificates that follow valid only after this time. */
    void postdate(Duration delay) {
        age = delay.negated();
    }

    /** The authority's own certificate. */
    public Path certificate() {
        return directory.resolve("ca.pem");
    }

    /** A certificate of a name, with its key. */
    public Credentials issue(String name) throws IOException {
        return issue(name, USUAL_DAYS);
    }

    /** @param days how long it is good for, from now on; below 0 it has expired */
    public Credentials issue(String name, int days) throws IOException {
        return issue(name, name, days);
    }

    /** @param life how long it is good for, from now on. Its end is rounded down to a second */
    public Credentials issue(String name, Duration life) throws IOException {
        return issue(name, name, life, newKeys("EC"));
    }

    /** @param service another name under which its owner is asked */
    public Credentials issue(String name, String service, int days) throws IOException {
        return issue(name, service, Duration.ofDays(days), newKeys("EC"));
    }

    /** Certifies the owner's public key, and writes the private key as PKCS#8. */
    Credentials issue(String name, String service, Duration life, KeyPair owner) throws IOException {
        GeneralName[] names = {new GeneralName(GeneralName.dNSName, name),
            new GeneralName(GeneralName.dNSName, service), new GeneralName(GeneralName.iPAddress, "127.0.0.1")};
        X509v3CertificateBuilder draft = draft(new X500Name("CN=" + name), owner, life)
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        String file = name + "-" + serialNumber;
        Path issued = write(directory.resolve(file + ".pem"), sign(draft));
        Path key = write(directory.resolve(file + ".key"), new JcaPKCS8Generator(owner.getPrivate(), null));
        return new Credentials(certificate(), issued, key);
    }

    /** Makes a chain with an issuer between this authority and the name. That issuer is good for so many days. */
    Credentials issueThrough(String name, int days, boolean isAuthority) throws IOException {
        TestAuthority issuer = new TestAuthority(directory.resolve("issuer-" + serialNumber));
        X509v3CertificateBuilder draft = draft(NAME, issuer.keys, Duration.ofDays(days))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(isAuthority));
        Credentials issued = issuer.issue(name);
        String link = Files.readString(write(issuer.certificate(), sign(draft)));
        Files.writeString(issued.certificate(), link, StandardOpenOption.APPEND);
        return new Credentials(certificate(), issued.certificate(), issued.key());
    }

    /** Makes a pair of RSA keys, {@code name.key} and {@code name.pub}. */
    public static void keyPair(Path directory, String name) throws IOException {
        KeyPair pair = newKeys("RSA");
        write(directory.resolve(name + ".key"), pair.getPrivate());
        write(directory.resolve(name + ".pub"), pair.getPublic());
    }

    /** @param algorithm EC, RSA or Ed25519 */
    static KeyPair newKeys(String algorithm) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            if (algorithm.equals("EC")) {
                generator.initialize(new ECGenParameterSpec("secp256r1")); // the default curve is slower
            }
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Writes a PEM file. A plain private key gets the older form of its kind: SEC 1 or PKCS#1. */
    static Path write(Path file, Object content) throws IOException {
        try (JcaPEMWriter pem = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            pem.writeObject(content);
        }
        return file;
    }

    private X509v3CertificateBuilder draft(X500Name subject, KeyPair owner, Duration life) {
        serialNumber++;
        Date begin = Date.from(Instant.now().minus(age));
        Date end = Date.from(Instant.now().plus(life));
        return new JcaX509v3CertificateBuilder(NAME, BigInteger.valueOf(serialNumber), begin, end, subject,
                owner.getPublic());
    }

    private X509CertificateHolder sign(X509v3CertificateBuilder draft) {
        try {
            return draft.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
        } catch (OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }
}
