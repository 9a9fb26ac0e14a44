package gcounter.services.tls;

import gcounter.services.flags.TextFile;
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
import org.bouncycastle.util.io.pem.PemObject;

/**
 * A PEM file (RFC 7468): labelled blocks of Base64. Text around the blocks is ignored, and so are blocks of other
 * kinds, such as the {@code EC PARAMETERS} that openssl writes before a key. Immutable.
 *
 * <p>All errors are clauses that name the file.
 */
final class PemFile {
    private static final String BOUNDARY = "-----(BEGIN|END) [^-\r\n]+-----";

    private final Path file;
    private final String text;

    PemFile(Path file) throws IOException {
        this.file = file;
        try {
            // The parser silently skips a block that is indented, or that cat has joined to the line before it.
            text = TextFile.readLeniently(file).replaceAll(BOUNDARY, "\n$0\n");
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
     * @param verifies the public key of its certificate, which names the curve if a key in the form SEC 1 does not
     */
    PrivateKey privateKey(PublicKey verifies) throws IOException {
        String label = PEMParser.TYPE_PRIVATE_KEY;
        Object block = blocks("private key", found -> found.endsWith(label), label).get(0);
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
        boolean lacksCurve =
                own.getParameters() == null && own.getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey);
        return lacksCurve ? new PrivateKeyInfo(certified, key.parsePrivateKey()) : key;
    }

    /** Parses the blocks with the wanted labels; at least one. */
    private List<Object> blocks(String kind, Predicate<String> isWanted, String usualLabel) throws IOException {
        List<Object> blocks = new ArrayList<>();
        try (PEMParser parser = new SelectingParser(text, isWanted)) {
            for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
                blocks.add(block);
            }
        } catch (IOException | RuntimeException e) { // the parser throws several unchecked kinds for damaged input
            throw unusable(kind, e);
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

    /** Skips the other blocks, because {@link PEMParser} fails on those that it does not know. */
    private static final class SelectingParser extends PEMParser {
        private final Predicate<String> isWanted;

        SelectingParser(String text, Predicate<String> isWanted) {
            super(new StringReader(text));
            this.isWanted = isWanted;
        }

        @Override
        public PemObject readPemObject() throws IOException {
            PemObject block = super.readPemObject();
            while (block != null && !isWanted.test(block.getType())) {
                block = super.readPemObject();
            }
            return block;
        }
    }
}
