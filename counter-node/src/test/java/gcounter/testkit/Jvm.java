package gcounter.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Starts JVMs for tests, without a launcher. They have no hsperfdata file, because JVMs that start together may find
 * it locked, and warn of that on stdout.
 */
public final class Jvm {
    private Jvm() {
    }

    /** Returns a modifiable command that runs this test's {@code java} with the arguments. */
    public static List<String> command(String... arguments) {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        List<String> command = new ArrayList<>(List.of(java.toString(), "-XX:-UsePerfData"));
        command.addAll(List.of(arguments));
        return command;
    }

    /**
     * Writes a script that execs a JVM for a short run. The script's own arguments follow those given here. Like
     * {@code node.sh}, it keeps the JVM's warnings off stdout, which is reserved for messages.
     */
    public static Path script(Path file, String... arguments) throws IOException {
        List<String> command = command("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-Xlog:all=off:stdout", "-Xlog:jfr*=error:stderr");
        command.addAll(List.of(arguments));
        String words = command.stream().map(Jvm::quoted).collect(Collectors.joining(" "));
        return Programs.write(file, "#!/bin/sh\nexec " + words + " \"$@\"\n");
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
