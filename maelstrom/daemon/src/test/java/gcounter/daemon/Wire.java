package gcounter.daemon;

import com.google.common.net.HostAndPort;
import gcounter.services.Fixtures;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A TCP proxy that can be cut. While it is cut, it drops all bytes silently, like a network that loses packets. */
public final class Wire implements Closeable {
    private final ServerSocket listener = new ServerSocket(0, 1024, InetAddress.getLoopbackAddress());
    private final HostAndPort target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final long delay;
    private volatile boolean cut;
    private volatile String last;

    public Wire(HostAndPort target) throws IOException {
        this(target, 0);
    }

    /** @param delay for how many milliseconds bytes are on their way, at least */
    public Wire(HostAndPort target, long delay) throws IOException {
        this.target = target;
        this.delay = delay;
        Fixtures.beside(this::accept);
    }

    public HostAndPort address() {
        return HostAndPort.fromParts("127.0.0.1", listener.getLocalPort());
    }

    public void cut() {
        cut = true;
    }

    /** Cuts it when this text arrives, which is the first to be swallowed. */
    public void cutAt(String text) {
        last = text;
    }

    public boolean isCut() {
        return cut;
    }

    /** Heals it. Earlier connections are reset, as after a long silence. */
    public void heal() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        cut = false;
    }

    private void accept() throws IOException {
        while (true) {
            Socket near = listener.accept();
            sockets.add(near);
            Fixtures.beside(() -> {
                Socket far = new Socket(target.getHost(), target.getPort());
                sockets.add(far);
                Fixtures.beside(() -> pass(far, near));
                pass(near, far);
            });
        }
    }

    private void pass(Socket from, Socket to) throws IOException, InterruptedException {
        byte[] bytes = new byte[1 << 16];
        try (from; to) {
            InputStream in = from.getInputStream();
            for (int n = in.read(bytes); n >= 0; n = in.read(bytes)) {
                if (delay > 0) {
                    Thread.sleep(delay);
                }
                if (last != null && new String(bytes, 0, n, StandardCharsets.ISO_8859_1).contains(last)) {
                    last = null;
                    cut = true;
                }
                if (!cut) {
                    to.getOutputStream().write(bytes, 0, n);
                }
            }
        } finally {
            sockets.remove(from);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
