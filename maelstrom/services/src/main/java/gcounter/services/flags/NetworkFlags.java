package gcounter.services.flags;

import com.google.common.net.HostAndPort;
import gcounter.services.etcd.EtcdOptions;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/** Parses and validates flags that hold network addresses. Stateless. */
public final class NetworkFlags {
    private static final String ETCD = "etcd=";

    private NetworkFlags() {
    }

    public static HostAndPort address(String flag, String text) {
        try {
            HostAndPort address = HostAndPort.fromString(text);
            if (address.hasPort() && !address.getHost().isBlank()) {
                return address;
            }
        } catch (IllegalArgumentException _) {
            // Reported below.
        }
        throw new OptionRules.InvalidOptionException(flag + ": '" + text + "' is not HOST:PORT, such as 127.0.0.1:7000 "
                + "or [::1]:7000, with a port from 0 to 65535.");
    }

    /** Runs a parser, and reports its {@link IllegalArgumentException} as an invalid flag. */
    public static <T> T sound(String flag, Supplier<T> made) {
        try {
            return made.get();
        } catch (IllegalArgumentException e) {
            throw new OptionRules.InvalidOptionException(flag + ": " + e.getMessage() + ".");
        }
    }

    /** Parses {@code etcd=URL,...} into the addresses of etcd's members. */
    public static List<URI> etcd(String flag, String text) {
        OptionRules.require(text.startsWith(ETCD), flag + " is '" + text + "', but has to be memory or "
                + "etcd=http://HOST:PORT,... with etcd's members");
        return sound(flag, () -> EtcdOptions.members(text.substring(ETCD.length())));
    }

    /** Parses values of the form {@code NAME=HOST:PORT}. */
    public static Map<String, HostAndPort> addresses(String flag, List<String> texts) {
        Map<String, HostAndPort> addresses = new LinkedHashMap<>();
        for (String text : texts) {
            int equals = text.indexOf('=');
            OptionRules.require(equals > 0, flag + " is '" + text + "', but has to be NAME=HOST:PORT");
            String name = text.substring(0, equals);
            OptionRules.require(!addresses.containsKey(name), flag + " has " + name + " twice");
            addresses.put(name, address(flag, text.substring(equals + 1)));
        }
        OptionRules.requireNodeNames(addresses.keySet());
        return addresses;
    }

    /**
     * Parses {@code --kv}, and returns null for {@code memory}. Each test gets its own key prefix, so tests can share
     * an etcd.
     */
    public static EtcdOptions kv(String text) {
        if (text.equals("memory")) {
            return null;
        }
        return new EtcdOptions(etcd("--kv", text), "maelstrom-test/" + UUID.randomUUID() + "/", Duration.ofSeconds(1));
    }
}
