package gcounter.maelstrom.endtoend;

import gcounter.testkit.Jvm;
import java.io.IOException;
import java.nio.file.Path;

/** The real node from this test's class path, as a program that needs no build. */
public final class ClassPathNode {
    private ClassPathNode() {
    }

    public static Path writeTo(Path directory) throws IOException {
        return Jvm.script(directory.resolve("node"), "-cp", System.getProperty("java.class.path"),
                "gcounter.node.CounterNode");
    }
}
