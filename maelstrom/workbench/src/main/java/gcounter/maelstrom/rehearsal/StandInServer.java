package gcounter.maelstrom.rehearsal;

import com.google.common.net.HostAndPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Runs a {@link StandIn} on a thread of this JVM, for one connection over the loopback interface. Any thread. */
public final class StandInServer implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    public StandInServer(String name) throws IOException {
        Thread.ofPlatform().name("stand-in").daemon().start(() -> serve(new StandIn(name, null)));
    }

    private void serve(StandIn node) {
        try (Socket connection = server.accept()) {
            connection.setTcpNoDelay(true);
            node.serve(connection.getInputStream(), connection.getOutputStream());
        } catch (IOException _) {
            // The server was closed before the workbench connected.
        }
    }

    public HostAndPort address() {
        return HostAndPort.fromParts(server.getInetAddress().getHostAddress(), server.getLocalPort());
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
