package gcounter.bench.tool.runner;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;

/** The connection to the {@link Baton} of one JVM, which is stopped between its turns. Main thread. */
final class ForkLink implements Closeable {
    private final Socket socket;
    private final ProcessHandle jvm;
    private final ForkSignals signals;

    /** @throws IOException if the other side is not a process that this one has started */
    ForkLink(Socket socket) throws IOException {
        this.socket = socket;
        try {
            jvm = descendant(new DataInputStream(socket.getInputStream()).readLong());
            signals = new ForkSignals(jvm.pid());
        } catch (IOException e) {
            socket.close(); // the JVM then fails at the end of its turn
            throw e;
        }
    }

    private static ProcessHandle descendant(long pid) throws IOException {
        return ProcessHandle.current().descendants().filter(process -> process.pid() == pid).findAny().orElseThrow(
                () -> new IOException("a fork has the process id " + pid + ", which bench has not started"));
    }

    long pid() {
        return jvm.pid();
    }

    void startTurn() throws IOException {
        signals.resume();
        socket.getOutputStream().write(0);
    }

    /** Waits for the end of the turn, and stops the JVM. Returns false if the JVM exits instead. */
    boolean awaitEndOfTurn() throws IOException {
        if (!receive()) {
            signals.dismiss();
            return false;
        }
        signals.stop();
        return true;
    }

    private boolean receive() throws IOException {
        try {
            return socket.getInputStream().read() >= 0;
        } catch (SocketException _) {
            return false; // the JVM has died with a byte unread, and JMH reports that
        }
    }

    /** Kills the JVM if it has not exited, and its children, because no tear-down will end them. */
    @Override
    public void close() throws IOException {
        try (socket) {
            jvm.descendants().forEach(ProcessHandle::destroyForcibly);
            signals.close();
        }
    }
}
