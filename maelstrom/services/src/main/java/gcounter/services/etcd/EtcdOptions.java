package gcounter.services.etcd;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import gcounter.services.shell.CommandText;
import gcounter.services.tls.Credentials;
import gcounter.services.tls.ReloadingSslContext;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The options for a connection to etcd. Immutable.
 *
 * @param members     where its members listen for clients, in the order in which they are preferred
 * @param prefix      the prefix of all keys
 * @param timeout     how long a member may take for an answer, unless etcd has been slow just before
 * @param credentials the client's certificate, and the authorities of etcd's certificates
 * @param user        null for no login
 * @param password    is read at each login
 */
public record EtcdOptions(List<URI> members, String prefix, Duration timeout, Credentials credentials, String user,
        Supplier<String> password) {
    private static final String HTTP = "http://";
    private static final String HTTPS = "https://";

    /**
     * @throws IllegalArgumentException when the parts don't go together, with a clause that says why
     */
    public EtcdOptions {
        members = members.stream().distinct().toList();
        if ((user == null) != (password == null)) {
            throw new IllegalArgumentException("a user of etcd and a password are given together or not at all");
        }
        if (!credentials.equals(Credentials.NONE) && !members.stream().allMatch(EtcdOptions::isTls)) {
            throw new IllegalArgumentException("certificates are given for etcd, but not all of " + members
                    + " are https://");
        }
    }

    /** Options with no certificates and no user. */
    public EtcdOptions(List<URI> members, String prefix, Duration timeout) {
        this(members, prefix, timeout, Credentials.NONE, null, null);
    }

    /**
     * @param log receives the kind and the text of each log line
     * @throws IllegalArgumentException when a file is invalid; the message is a clause that names it
     */
    SslContext tls(BiConsumer<String, String> log) {
        try {
            return new ReloadingSslContext(credentials,
                    () -> credentials.client(GrpcSslContexts.forClient().protocols("TLSv1.3", "TLSv1.2")), log);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns the start of a command line that reaches a member with these options. It asks for the password. */
    String etcdctl(URI member) {
        return "etcdctl --endpoints " + label(member) + flag("--cacert", credentials.authority())
                + flag("--cert", credentials.certificate()) + flag("--key", credentials.key()) + flag("--user", user);
    }

    private static String flag(String name, Object value) {
        return value == null ? "" : " " + name + " " + CommandText.quoted(value.toString());
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "EtcdOptions[members=" + members + ", prefix=" + prefix + ", user=" + user + "]";
    }

    static boolean isTls(URI member) {
        return member.toString().startsWith(HTTPS);
    }

    /** A member's address. {@link URI#getHost} rejects underscores, which names of containers often have. */
    static HostAndPort address(URI member) {
        return HostAndPort.fromString(String.valueOf(member.getRawAuthority()));
    }

    /** Returns a member's name for people. */
    static String label(URI member) {
        return member.toString().replaceFirst("/$", "");
    }

    /** Returns the same with its address, because a host's name may have several. */
    static String label(URI member, InetAddress address) {
        boolean isLiteral = InetAddresses.isInetAddress(address(member).getHost());
        return isLiteral ? label(member) : label(member) + " (" + InetAddresses.toAddrString(address) + ")";
    }

    /**
     * Reads the members from a list like {@code http://10.0.0.1:2379,http://10.0.0.2:2379}.
     *
     * @throws IllegalArgumentException when the list is malformed; the message is a clause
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
            } catch (IllegalArgumentException _) {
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
