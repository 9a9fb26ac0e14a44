package gcounter.services;

import com.google.common.net.HostAndPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Helpers for tests that use the network. */
public final class Fixtures {
    private static final AtomicInteger NEXT_PORT = new AtomicInteger(ThreadLocalRandom.current().nextInt(12_000));

    private Fixtures() {
    }

    /** Something that may fail. */
    @FunctionalInterface
    public interface Task {
        void run() throws Exception;
    }

    /** Runs a task in the background. It fails only when the other side has left or the test is over. */
    public static Thread beside(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (Exception e) {
                // as said above
            }
        }, "beside the test");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** A free port on loopback. It is below the ephemeral range, and no other test gets it. */
    public static HostAndPort freeAddress() {
        while (true) {
            int port = 20_000 + NEXT_PORT.getAndIncrement() % 12_000;
            // One that listened would be inherited by processes that start right now, and keep the port until they run.
            try (Socket socket = new Socket()) {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                return HostAndPort.fromParts("127.0.0.1", port);
            } catch (IOException e) {
                // somebody has it: the next
            }
        }
    }

    /**
     * The value of a daemon's metric that has no labels. It is NaN while the daemon gives no page, so {@code Await} it.
     * On a busy machine, even a sound daemon can stall for 5 s, and then answers 503 or closes the connection.
     */
    public static double metric(HostAndPort health, String name) {
        try (InputStream in = URI.create("http://" + health + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> line.startsWith("counterd_" + name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.split(" ")[1])).findFirst().orElseThrow();
        } catch (IOException e) {
            return Double.NaN;
        }
    }

    /** Replaces, deletes or cuts off some characters. New characters are below the limit. */
    public static String damaged(String sound, int limit, Random random) {
        StringBuilder text = new StringBuilder(sound);
        for (int i = random.nextInt(1, 6); i > 0 && text.length() > 1; i--) {
            int at = random.nextInt(text.length());
            switch (random.nextInt(3)) {
                case 0 -> text.setCharAt(at, (char) random.nextInt(limit));
                case 1 -> text.deleteCharAt(at);
                default -> text.setLength(Math.max(1, at));
            }
        }
        return text.toString();
    }
}
