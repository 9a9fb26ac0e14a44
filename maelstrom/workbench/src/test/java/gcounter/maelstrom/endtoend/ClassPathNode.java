package gcounter.maelstrom.endtoend;

import gcounter.testkit.Programs;
import java.io.IOException;
import java.nio.file.Path;

/** The real node from this test's class path, as a program that needs no build. */
public final class ClassPathNode {
    private ClassPathNode() {
    }

    public static Path writeTo(Path directory) throws IOException {
        return Programs.write(directory.resolve("node"), "#!/bin/sh\nexec '" + System.getProperty("java.home")
                + "/bin/java' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '" + System.getProperty("java.class.path")
                + "' gcounter.node.CounterNode\n");
    }
}
