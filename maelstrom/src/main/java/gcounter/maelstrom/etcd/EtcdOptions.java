package gcounter.maelstrom.etcd;

import com.google.common.net.HostAndPort;
import gcounter.maelstrom.remote.Credentials;
import gcounter.maelstrom.remote.ReloadingSslContext;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Which etcd, and how. Immutable.
 *
 * @param members     where its members listen for clients
 * @param prefix      what all keys begin with
 * @param timeout     how long a member may take for an answer
 * @param erase       whether what was stored is erased in the end
 * @param retention   how long the keys of adds are remembered at least; whole seconds, from 1 on
 * @param credentials what etcd is shown, and by what it is known
 * @param user        logs in; null for nobody
 * @param password    the user's, as it is at the time of a login
 */
public record EtcdOptions(List<URI> members, String prefix, Duration timeout, boolean erase, Duration retention,
        Credentials credentials, String user, Supplier<String> password) {
    public static final Duration DEFAULT_RETENTION = Duration.ofMinutes(10);
    private static final String HTTP = "http://";
    private static final String HTTPS = "https://";

    /**
     * @throws IllegalArgumentException when the parts don't go together, with a clause that says why
     */
    public EtcdOptions {
        if (retention.toSeconds() < 1) {
            throw new IllegalArgumentException("keys have to be remembered for a second or more, not for " + retention);
        }
        if ((user == null) != (password == null)) {
            throw new IllegalArgumentException("a user of etcd and a password are given together or not at all");
        }
        if (!credentials.equals(Credentials.NONE) && !members.stream().allMatch(EtcdOptions::isTls)) {
            throw new IllegalArgumentException("certificates are given for etcd, but not all of " + members
                    + " are https://");
        }
    }

    /** Keys are remembered for as long as is usual, and nothing but an address says who etcd is. */
    public EtcdOptions(List<URI> members, String prefix, Duration timeout, boolean erase) {
        this(members, prefix, timeout, erase, DEFAULT_RETENTION, Credentials.NONE, null, null);
    }

    /**
     * @param log takes what people should know: its kind, and a sentence
     * @throws IllegalArgumentException when a file is unfit, with a clause that says which
     */
    SslContext tls(BiConsumer<String, String> log) {
        try {
            return new ReloadingSslContext(credentials,
                    () -> credentials.client(GrpcSslContexts.forClient().protocols("TLSv1.3", "TLSv1.2")), log);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "EtcdOptions[members=" + members + ", prefix=" + prefix + ", user=" + user + "]";
    }

    static boolean isTls(URI member) {
        return member.toString().startsWith(HTTPS);
    }

    /** Where a member listens. A URI gives no host that has an underscore, as names of containers often do. */
    static HostAndPort address(URI member) {
        return HostAndPort.fromString(String.valueOf(member.getRawAuthority()));
    }

    /**
     * Reads the members from a list like {@code http://10.0.0.1:2379,http://10.0.0.2:2379}.
     *
     * @throws IllegalArgumentException when it is none, with a clause that says what it should be
     */
    public static List<URI> members(String list) {
        List<URI> members = new ArrayList<>();
        for (String part : list.split(",", -1)) {
            String address = part.contains("://") ? part : HTTP + part;
            URI member;
            try {
                member = URI.create(address);
                HostAndPort found = address(member);
                if (!found.hasPort() || found.getHost().isEmpty() || !member.getPath().matches("/?")
                        || !address.startsWith(HTTP) && !address.startsWith(HTTPS)) {
                    throw unfit(part);
                }
            } catch (IllegalArgumentException e) {
                throw unfit(part);
            }
            members.add(member.resolve("/"));
        }
        return List.copyOf(members);
    }

    private static IllegalArgumentException unfit(String part) {
        return new IllegalArgumentException("'" + part + "' is not http://HOST:PORT, or https://");
    }
}
