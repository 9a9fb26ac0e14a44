package gcounter.services.tls;

import gcounter.services.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMException;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/**
 * A PEM file (RFC 7468): labelled blocks of Base64. Text around the blocks is ignored, and so are blocks of other
 * kinds, such as the {@code EC PARAMETERS} that openssl writes before a key. Immutable.
 *
 * <p>All errors are clauses that name the file.
 */
final class PemFile {
    /** A block may be indented, or be joined to the one before it by cat. After other text, it is commented out. */
    private static final Pattern BLOCK = Pattern.compile(
            "(?:^|\\G)[\\h\uFEFF]*+(-----BEGIN ([^-\r\n]+)-----)(.*?)(-----END \\2-----)",
            Pattern.MULTILINE | Pattern.DOTALL);

    private final Path file;
    private final String text;

    PemFile(Path file) throws IOException {
        this.file = file;
        try {
            text = TextFile.readLeniently(file);
        } catch (NoSuchFileException e) {
            throw new IOException("there is no file '" + file + "'", e);
        } catch (IOException e) {
            throw new IOException("'" + file + "' can't be read: " + e.getMessage(), e);
        }
    }

    /** The certificates, in the order of the file; at least one. */
    List<X509Certificate> certificates() throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Object block : blocks("certificate", PEMParser.TYPE_CERTIFICATE::equals, PEMParser.TYPE_CERTIFICATE)) {
            try {
                certificates.add(new JcaX509CertificateConverter().getCertificate((X509CertificateHolder) block));
            } catch (CertificateException e) {
                throw unusable("certificate", e);
            }
        }
        return certificates;
    }

    /**
     * The first private key.
     *
     * @param verifies the public key of its certificate, which names the curve if the private key does not
     */
    PrivateKey privateKey(PublicKey verifies) throws IOException {
        String label = PEMParser.TYPE_PRIVATE_KEY;
        Object block = blocks("private key", found -> found.endsWith(label), label).getFirst();
        Object content = block instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : block;
        if (!(content instanceof PrivateKeyInfo key)) {
            throw new IOException("the private key in '" + file + "' is encrypted, and there is nobody to type its "
                    + "password: write it without one, with openssl pkey -in '" + file + "' -out NEW-FILE");
        }
        try {
            return new JcaPEMKeyConverter().getPrivateKey(withCurve(key, verifies));
        } catch (PEMException e) {
            throw unusable("private key", e);
        }
    }

    private static PrivateKeyInfo withCurve(PrivateKeyInfo key, PublicKey verifies) throws IOException {
        AlgorithmIdentifier own = key.getPrivateKeyAlgorithm();
        AlgorithmIdentifier certified = SubjectPublicKeyInfo.getInstance(verifies.getEncoded()).getAlgorithm();
        boolean isElliptic = own.getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey);
        boolean lacksCurve = isElliptic && !(own.getParameters() instanceof ASN1ObjectIdentifier);
        return lacksCurve ? new PrivateKeyInfo(certified, key.parsePrivateKey()) : key;
    }

    /** Parses the blocks with the wanted labels; at least one. The parser would fail on others that it meets. */
    private List<Object> blocks(String kind, Predicate<String> isWanted, String usualLabel) throws IOException {
        List<Object> blocks = new ArrayList<>();
        for (MatchResult block : BLOCK.matcher(text).results().filter(any -> isWanted.test(any.group(2))).toList()) {
            String lines = String.join("\n", block.group(1), block.group(3), block.group(4));
            try (PEMParser parser = new PEMParser(new StringReader(lines))) {
                blocks.add(parser.readObject());
            } catch (IOException | RuntimeException e) { // it throws several unchecked kinds for damaged input
                throw unusable(kind, e);
            }
        }
        if (blocks.isEmpty()) {
            throw new IOException("'" + file + "' holds no " + kind + " in the form PEM, which is text "
                    + TextFile.ENCODINGS + ", and begins with -----BEGIN " + usualLabel + "-----");
        }
        return blocks;
    }

    private IOException unusable(String kind, Exception cause) {
        return new IOException("'" + file + "' holds a " + kind + " that is damaged, or of a kind that TLS does not "
                + "use: " + cause.getMessage(), cause);
    }
}
