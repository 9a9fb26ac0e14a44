package gcounter.daemon.cli;

import com.google.common.net.HostAndPort;
import gcounter.daemon.server.Log;
import gcounter.daemon.server.Loopback;
import gcounter.daemon.store.EtcdStore;
import gcounter.daemon.store.MemoryStore;
import gcounter.daemon.store.Store;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.flags.NetworkFlags;
import gcounter.services.flags.OptionRules;
import gcounter.services.flags.OptionSections.Section;
import gcounter.services.tls.Credentials;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The flags for the daemon's store. Main thread. */
final class StoreFlags {
    static final Section SECTION = Section.of("The store:", "--store", "--cluster", "--key-retention",
            "--etcd-ca", "--etcd-cert", "--etcd-key", "--etcd-user", "--etcd-password-file");

    private static final String MEMORY = "memory";
    private static final List<String> FOR_ETCD = List.of("--cluster", "--etcd-ca", "--etcd-cert", "--etcd-key",
            "--etcd-user", "--etcd-password-file");

    @Option(names = "--store", paramLabel = "STORE", hideParamSyntax = true,
            description = "Where totals are stored. memory: in this process, for a trial; they are lost when it ends. "
                + "etcd=https://HOST:PORT,...: in etcd, with these members. Use http:// without TLS. Required")
    private String store;

    @Option(names = "--cluster", paramLabel = "NAME", defaultValue = "gcounter",
            description = "The cluster's name, and the prefix of all that it stores in etcd. A cluster has one "
                + "counter, and refuses peers of other clusters. Clusters can share an etcd. Default: ${DEFAULT-VALUE}")
    private String cluster;

    @Option(names = "--key-retention", paramLabel = "SECONDS", defaultValue = "600",
            description = "How long an add with a key can be repeated and still counts once. Default: ${DEFAULT-VALUE}")
    private int retention;

    @Option(names = "--etcd-ca", paramLabel = "FILE",
            description = "Certificates of the authorities that sign etcd's certificates, PEM. Default: those that "
                + "Java trusts")
    private Path authority;

    @Option(names = "--etcd-cert", paramLabel = "FILE",
            description = "This client's certificate for etcd, PEM. Default: none")
    private Path certificate;

    @Option(names = "--etcd-key", paramLabel = "FILE",
            description = "Its private key, PEM, not encrypted. Default: none")
    private Path key;

    @Option(names = "--etcd-user", paramLabel = "NAME",
            description = "The user to log in to etcd as. It has to read and write the prefix CLUSTER/. "
                + "Default: no login")
    private String user;

    @Option(names = "--etcd-password-file", paramLabel = "FILE",
            description = "A file with the user's password. It is read again at each login.")
    private Path passwordFile;

    /** @throws OptionRules.InvalidOptionException without {@code --store} */
    void require() {
        OptionRules.require(store != null, "--store is missing: give --store etcd=https://HOST:PORT,... or, for a "
                + "trial whose adds are lost when it ends, --store memory");
    }

    /** The store's name. */
    String name() {
        return store.replaceFirst("=.*", "");
    }

    String cluster() {
        return cluster;
    }

    /** Logs where the totals are, and the flags that were given without effect. */
    void describe(Log log, ParseResult given) {
        if (isShared()) {
            log.line("The store is etcd.", "store", store, "cluster", cluster);
            return;
        }
        log.line("The store is in memory: the counter is lost when this process ends.", "store", store);
        List<String> unused = FOR_ETCD.stream().filter(given::hasMatchedOption).toList();
        if (!unused.isEmpty()) {
            log.line("These flags have no effect without --store etcd=...", "flags", String.join(" ", unused));
        }
    }

    /** Whether the totals outlive the process, and other nodes can see them. */
    boolean isShared() {
        return !store.equals(MEMORY);
    }

    /**
     * Returns a factory that makes the store from a task that wakes its reader.
     *
     * @throws OptionRules.InvalidOptionException when the flags don't make sense
     */
    Function<Runnable, Store> factory(BiConsumer<String, String> log) {
        OptionRules.requireRange("--key-retention", retention, 1, OptionRules.MOST_SECONDS);
        OptionRules.require(cluster.matches("[A-Za-z0-9_.-]{1,64}"), "--cluster is '" + cluster
                + "', but has to be 1 to 64 letters, digits, '_', '.', '-'");
        Duration kept = Duration.ofSeconds(retention);
        if (!isShared()) {
            return waker -> new MemoryStore(kept);
        }
        List<URI> members = NetworkFlags.etcd("--store", store);
        requireSchemes();
        EtcdOptions etcd = NetworkFlags.sound("--store", () -> new EtcdOptions(members, cluster + "/",
                Duration.ofSeconds(1), new Credentials(authority, certificate, key),
                user, passwordFile == null ? null : new PasswordFile(passwordFile, log)));
        return waker -> NetworkFlags.sound("--store", () -> new EtcdStore(etcd, kept, waker, log));
    }

    /** An address without a scheme means plain text. That has to be a choice if it shows data or a password. */
    private void requireSchemes() {
        for (String member : store.substring(store.indexOf('=') + 1).split(",")) {
            if (member.contains("://")) {
                continue;
            }
            boolean isLocal = Loopback.is(HostAndPort.fromString(member.replaceFirst("/$", "")).getHost());
            OptionRules.require(isLocal && user == null, "--store has " + member + " without a scheme: write https://"
                    + member + ", or http://" + member + " to send everything as plain text, any password included");
        }
    }
}
