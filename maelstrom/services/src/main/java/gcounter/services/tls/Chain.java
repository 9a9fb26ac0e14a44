package gcounter.services.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/**
 * This side's certificates, as far as the other side would judge them. Immutable.
 *
 * @param file         null if this side has no certificate
 * @param certificates the key's own first, and then each issuer
 * @param authorities  those that this side trusts
 */
record Chain(Path file, List<X509Certificate> certificates, List<X509Certificate> authorities) {
    /**
     * Checks that a renewal would not lock out those who accept the chain in use.
     *
     * @throws IOException if it would; the message is a clause
     */
    void requireFitToReplace(Chain inUse) throws IOException {
        if (certificates.equals(inUse.certificates) || inUse.hasExpired()) {
            return;
        }
        for (int i = 0; i < certificates.size(); i++) {
            X509Certificate certificate = certificates.get(i);
            Instant validFrom = certificate.getNotBefore().toInstant();
            if (validFrom.isAfter(Instant.now())) {
                throw unfit(certificate, "is not valid before " + validFrom);
            }
            if (i > 0 && !hasSigned(certificate, certificates.get(i - 1))) {
                throw unfit(certificate, "has not signed the certificate before it");
            }
        }
        // Others may trust an authority that this side does not. So only the loss of a trusted one counts.
        if (inUse.isTrusted() && !isTrusted()) {
            throw unfit(certificates.get(certificates.size() - 1), "is signed by no trusted authority: append its "
                    + "issuer, or add the new authority to the trusted ones");
        }
    }

    private boolean hasExpired() {
        return certificates.get(0).getNotAfter().toInstant().isBefore(Instant.now());
    }

    private boolean isTrusted() {
        return certificates.stream().anyMatch(own -> authorities.stream()
                .anyMatch(authority -> authority.equals(own) || hasSigned(authority, own)));
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate issued) {
        if (!issuer.getSubjectX500Principal().equals(issued.getIssuerX500Principal())) {
            return false;
        }
        try {
            issued.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private IOException unfit(X509Certificate certificate, String fault) {
        return new IOException("'" + certificate.getSubjectX500Principal() + "' in '" + file + "' " + fault);
    }
}
