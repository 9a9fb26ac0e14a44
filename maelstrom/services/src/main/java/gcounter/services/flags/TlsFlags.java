package gcounter.services.flags;

import gcounter.services.tls.Credentials;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The flags for TLS: a certificate, its key, and the trusted authorities. Main thread. */
public final class TlsFlags {
    @Option(names = "--tls-ca", paramLabel = "FILE",
            description = "Certificates of the trusted authorities, PEM. Together with --tls-cert and --tls-key, it "
                + "turns on TLS 1.3 with certificates on both sides. Default: none, no TLS")
    private Path authority;

    @Option(names = "--tls-cert", paramLabel = "FILE",
            description = "This side's certificate, PEM, followed by its issuers in their order. Default: none")
    private Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE",
            description = "This side's private key, PEM, unencrypted: PKCS#8, SEC 1 or PKCS#1. It may be in the "
                + "certificate's file. Default: none")
    private Path key;

    /** The credentials; null for no TLS. */
    public Credentials credentials() {
        if (authority == null && certificate == null && key == null) {
            return null;
        }
        OptionRules.require(authority != null && certificate != null && key != null,
                "--tls-ca, --tls-cert and --tls-key go together: one without the others can't do anything");
        return new Credentials(authority, certificate, key);
    }
}
