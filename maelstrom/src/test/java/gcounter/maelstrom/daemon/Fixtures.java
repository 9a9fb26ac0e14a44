package gcounter.maelstrom.daemon;

import com.google.common.net.HostAndPort;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;

/** Helpers for tests that use the network. */
public final class Fixtures {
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

    /** Skips the test where a program is missing, or fails it if the environment says {@code ETCD_REQUIRED}. */
    public static void require(String program, String debianPackage) {
        String missing = program + " is not on the PATH; on Debian: apt-get install " + debianPackage;
        boolean installed = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(path -> Files.isExecutable(Path.of(path, program)));
        if (!installed && System.getenv("ETCD_REQUIRED") != null) {
            Assertions.fail(missing);
        }
        Assumptions.assumeTrue(installed, missing);
    }

    /** The value of a daemon's metric that has no labels. */
    public static double metric(HostAndPort health, String name) throws IOException {
        try (InputStream in = URI.create("http://" + health + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> line.startsWith("counterd_" + name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.split(" ")[1])).findFirst().orElseThrow();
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
