package gcounter.daemon.server;

import com.google.common.net.InetAddresses;
import java.util.regex.Pattern;

/** Recognises the names and addresses that always mean this machine. Stateless. */
public final class Loopback {
    /** RFC 6761 reserves these. */
    private static final Pattern NAME = Pattern.compile("(?i)(.+\\.)?localhost\\.?");

    private Loopback() {
    }

    /** It asks no name server, because the owner of any other name chooses the answer. */
    public static boolean is(String host) {
        return InetAddresses.isInetAddress(host) ? InetAddresses.forString(host).isLoopbackAddress()
                : NAME.matcher(host).matches();
    }
}
