package gcounter.services.tls;

import com.google.common.primitives.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A PEM file (RFC 7468): labelled blocks of Base64. Text around the blocks is ignored, and so are blocks of other
 * kinds, such as the {@code EC PARAMETERS} that openssl writes before a key. Immutable.
 *
 * <p>All errors are clauses that name the file.
 */
final class PemFile {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([^-\r\n]+)-----(.*?)-----END \\1-----",
            Pattern.DOTALL);
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String PRIVATE_KEY = "PRIVATE KEY";
    /** The version of a PKCS#8 key: the INTEGER 0. */
    private static final byte[] VERSION = {2, 1, 0};
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 4;

    private final Path file;
    private final List<MatchResult> blocks;

    PemFile(Path file) throws IOException {
        this.file = file;
        try {
            byte[] bytes = Files.readAllBytes(file);
            blocks = BLOCK.matcher(new String(bytes, charset(bytes))).results().toList();
        } catch (NoSuchFileException e) {
            throw new IOException("there is no file '" + file + "'", e);
        } catch (IOException e) {
            throw new IOException("'" + file + "' can't be read: " + e.getMessage(), e);
        }
    }

    /** Some editors and shells of Windows save text as UTF-16, with a byte-order mark. */
    private static Charset charset(byte[] bytes) {
        boolean wide = bytes.length > 1 && (bytes[0] & bytes[1] & 0xfe) == 0xfe;
        return wide ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1;
    }

    /** The certificates, in the order of the file; at least one. */
    List<X509Certificate> certificates() throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (MatchResult block : blocks) {
                if (block.group(1).equals(CERTIFICATE)) {
                    certificates.add((X509Certificate) factory.generateCertificate(
                            new ByteArrayInputStream(content(block))));
                }
            }
        } catch (CertificateException e) {
            throw new IOException("'" + file + "' holds a damaged certificate: " + e.getMessage(), e);
        }
        if (certificates.isEmpty()) {
            throw new IOException("'" + file + "' holds no certificate in the form PEM, which begins with "
                    + "-----BEGIN CERTIFICATE-----");
        }
        return certificates;
    }

    /**
     * The first private key.
     *
     * @param verifies the public key of its certificate
     * @throws GeneralSecurityException when the two are of different kinds, or the key is damaged
     */
    PrivateKey privateKey(PublicKey verifies) throws IOException, GeneralSecurityException {
        MatchResult block = blocks.stream().filter(each -> each.group(1).endsWith(PRIVATE_KEY)).findFirst()
                .orElseThrow(() -> new IOException("'" + file + "' holds no private key in the form PEM, which begins "
                        + "with -----BEGIN PRIVATE KEY-----"));
        String label = block.group(1);
        if (label.startsWith("ENCRYPTED") || block.group(2).contains("Proc-Type:")) {
            throw new IOException("the private key in '" + file + "' is encrypted, and there is nobody to type its "
                    + "password: write it without one, with openssl pkey -in '" + file + "' -out NEW-FILE");
        }
        byte[] key = switch (label) {
            case PRIVATE_KEY -> content(block);
            case "EC PRIVATE KEY", "RSA PRIVATE KEY" -> toPkcs8(content(block), verifies);
            default -> throw new IOException("'" + file + "' holds a key of a kind that TLS does not use: " + label);
        };
        return KeyFactory.getInstance(verifies.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(key));
    }

    private byte[] content(MatchResult block) throws IOException {
        try {
            return Base64.getMimeDecoder().decode(block.group(2));
        } catch (IllegalArgumentException e) {
            throw new IOException("'" + file + "' holds damaged Base64: " + e.getMessage(), e);
        }
    }

    /**
     * Wraps a key of the older forms SEC 1 and PKCS#1, which Java does not read, into PKCS#8. That is a version, an
     * algorithm and the key. The public key begins with the same algorithm, which includes the curve.
     */
    private static byte[] toPkcs8(byte[] key, PublicKey verifies) {
        byte[] encoded = verifies.getEncoded();
        int begin = encoded[1] < 0 ? 2 + (encoded[1] & 0x7f) : 2;
        byte[] algorithm = Arrays.copyOfRange(encoded, begin, begin + 2 + encoded[begin + 1]);
        return der(SEQUENCE, Bytes.concat(VERSION, algorithm, der(OCTET_STRING, key)));
    }

    /** An element in DER: tag, length, content. */
    private static byte[] der(int tag, byte[] content) {
        int length = content.length;
        byte[] head = length < 0x80 ? new byte[] {(byte) tag, (byte) length}
                : length < 0x100 ? new byte[] {(byte) tag, (byte) 0x81, (byte) length}
                : new byte[] {(byte) tag, (byte) 0x82, (byte) (length >> 8), (byte) length};
        return Bytes.concat(head, content);
    }
}
