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
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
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
 * A PEM file (RFC 7468): labelled blocks of Base64. Text around the blocks is ignored, and so are blocks that are
 * commented out, or of an unrelated kind, such as the {@code EC PARAMETERS} that openssl writes before a key. Any other
 * block is used, or else the file is refused. Immutable.
 *
 * <p>All errors are clauses that name the file.
 */
final class PemFile {
    /** A block may be indented, or be joined to the one before it by cat. */
    private static final Pattern BLOCK = Pattern.compile("(?ms)(?:^|\\G)[\\h\uFEFF]*+"
            + "(?<begin>-----BEGIN (?<label>[^-\r\n]+)-----)(?<body>(?:(?!-----(?:BEGIN|END) ).)*+)"
            + "(?<end>-----END \\k<label>-----)");
    /** A line that is not a comment, with the start of a certificate in Base64. */
    private static final Pattern ENCODED = Pattern.compile("(?m)^(?![\\h\uFEFF]*[#;/]).*MI[A-Za-z0-9+/]{38}");
    private static final Set<String> CERTIFICATES = Set.of("CERTIFICATE", "X509 CERTIFICATE");
    /** Blocks that change whom openssl trusts, each with a remedy. To ignore them would surprise the operator. */
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "TRUSTED CERTIFICATE", "write it as a plain certificate, with openssl x509",
            "PKCS7", "write its certificates one by one, with openssl pkcs7 -print_certs",
            "CMS", "write its certificates one by one, with openssl cms -certsout",
            "X509 CRL", "remove it, and change the authority to revoke a certificate");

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
        requireSupportedBlocks();
        requireWholeBlocks();
        List<X509Certificate> certificates = new ArrayList<>();
        for (Object block : parse("certificate", CERTIFICATES::contains, PEMParser.TYPE_CERTIFICATE)) {
            try {
                certificates.add(new JcaX509CertificateConverter().getCertificate((X509CertificateHolder) block));
            } catch (CertificateException e) {
                throw unusable("certificate", e);
            }
        }
        return certificates;
    }

    private void requireSupportedBlocks() throws IOException {
        List<MatchResult> unsupported = blocks(UNSUPPORTED::containsKey);
        if (!unsupported.isEmpty()) {
            String label = label(unsupported.getFirst());
            throw new IOException("'" + file + "' holds a block " + label + ", which this program does not support: "
                    + UNSUPPORTED.get(label));
        }
    }

    private void requireWholeBlocks() throws IOException {
        String outside = BLOCK.matcher(text).replaceAll(block -> block.group().replaceAll("\\V", ""))
                .replace("\0", ""); // of a part that was appended in UTF-16
        Matcher encoded = ENCODED.matcher(outside);
        if (encoded.find()) {
            long line = outside.substring(0, encoded.end()).lines().count();
            throw new IOException("'" + file + "' has a damaged block at line " + line + ": its -----BEGIN and its "
                    + "-----END each have to start a line, in the encoding of the whole file. Mend the block, delete "
                    + "it, or put # before each of its lines");
        }
    }

    /**
     * The first private key.
     *
     * @param verifies the public key of its certificate, which names the curve if the private key does not
     */
    PrivateKey privateKey(PublicKey verifies) throws IOException {
        String label = PEMParser.TYPE_PRIVATE_KEY;
        Object block = parse("private key", found -> found.endsWith(label), label).getFirst();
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

    private List<MatchResult> blocks(Predicate<String> isWanted) {
        return BLOCK.matcher(text).results().filter(block -> isWanted.test(label(block))).toList();
    }

    private static String label(MatchResult block) {
        return block.group("label").toUpperCase(Locale.ROOT);
    }

    /** Parses the blocks with the wanted labels; at least one. The parser would fail on others that it meets. */
    private List<Object> parse(String kind, Predicate<String> isWanted, String usualLabel) throws IOException {
        List<Object> blocks = new ArrayList<>();
        for (MatchResult block : blocks(isWanted)) {
            String lines = String.join("\n", block.group("begin"), block.group("body"), block.group("end"));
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
