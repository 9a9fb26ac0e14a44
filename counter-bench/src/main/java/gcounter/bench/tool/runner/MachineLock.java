package gcounter.bench.tool.runner;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Lets one run at a time measure on a machine. It is JMH's own lock, so that it keeps other programs with JMH out as
 * well. JMH would release it after each fork, and somebody else could begin in the middle of a run.
 */
public final class MachineLock implements Closeable {
    private static final String IGNORE = "jmh.ignoreLock";
    private static final boolean IS_IGNORED = Boolean.getBoolean(IGNORE);
    private static final Path FILE = Path.of(System.getProperty("java.io.tmpdir"), "jmh.lock");

    private final FileChannel channel;

    /** @throws IOException if another run holds the lock */
    MachineLock() throws IOException {
        channel = IS_IGNORED ? null
                : FileChannel.open(FILE, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        if (channel != null && channel.tryLock() == null) {
            channel.close();
            throw new IOException("another benchmark is running on this machine, and each would spoil the other's"
                    + " figures: wait until it has ended (it holds " + FILE + ")");
        }
        File file = FILE.toFile();
        boolean _ = file.setWritable(true, false); // other users take the same one
    }

    /** Switches JMH's own locking off. Call it before JMH's runner is loaded, which reads the property once. */
    public static void takeFromJmh() {
        System.setProperty(IGNORE, "true");
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
