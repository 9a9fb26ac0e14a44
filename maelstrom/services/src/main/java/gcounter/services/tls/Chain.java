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
        if (certificates.equals(inUse.certificates) || hasExpired(inUse.certificates.getFirst())) {
            return;
        }
        X509Certificate issued = null;
        for (X509Certificate certificate : certificates) {
            requireValidNow(certificate);
            if (issued != null) {
                requireIssuer(certificate, issued);
            }
            if (isTrusted(certificate)) {
                return; // the other side needs no more of the chain
            }
            issued = certificate;
        }
        // Others may trust an authority that this side does not. So only the loss of a trusted one counts.
        if (inUse.certificates.stream().anyMatch(inUse::isTrusted)) {
            throw unfit(issued, "is signed by no trusted authority: append its issuer, or add the new authority to "
                    + "the trusted ones");
        }
    }

    private void requireValidNow(X509Certificate certificate) throws IOException {
        Instant validFrom = certificate.getNotBefore().toInstant();
        if (validFrom.isAfter(Instant.now())) {
            throw unfit(certificate, "is not valid before " + validFrom);
        }
        if (hasExpired(certificate)) {
            throw unfit(certificate, "has expired at " + certificate.getNotAfter().toInstant());
        }
    }

    private void requireIssuer(X509Certificate issuer, X509Certificate issued) throws IOException {
        if (!hasSigned(issuer, issued)) {
            throw unfit(issuer, "has not signed the certificate before it");
        }
        boolean canHaveExtensions = issuer.getVersion() >= 3;
        if (canHaveExtensions && issuer.getBasicConstraints() < 0) {
            throw unfit(issuer, "may not sign certificates, because it lacks CA:true");
        }
    }

    static boolean hasExpired(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant().isBefore(Instant.now());
    }

    private boolean isTrusted(X509Certificate own) {
        return authorities.stream().anyMatch(authority -> authority.equals(own) || hasSigned(authority, own));
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate issued) {
        if (!issuer.getSubjectX500Principal().equals(issued.getIssuerX500Principal())) {
            return false;
        }
        try {
            issued.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private IOException unfit(X509Certificate certificate, String fault) {
        return new IOException("'" + certificate.getSubjectX500Principal() + "' in '" + file + "' " + fault);
    }
}
