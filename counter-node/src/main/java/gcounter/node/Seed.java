package gcounter.node;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;

/** Draws the seed of a node's random numbers, and so of its token. Any thread. */
public final class Seed {
    private Seed() {}

    /** A seed that no other process has. It comes from the kernel if possible, because SecureRandom loads in 20 ms. */
    public static long draw() {
        try (FileInputStream random = new FileInputStream("/dev/urandom")) {
            return ByteBuffer.wrap(random.readNBytes(Long.BYTES)).getLong();
        } catch (IOException _) {
            return new SecureRandom().nextLong();
        }
    }
}
