package gcounter.maelstrom.cli;

import gcounter.maelstrom.profile.Profile;
import gcounter.maelstrom.program.Jdk;
import gcounter.maelstrom.program.NodeJvm;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The JVMs of a test's nodes, as far as they are not their launcher's own matter. Main thread. */
public final class JvmFlags {
    @Option(names = "--jdk", paramLabel = "DIR",
            description = "Run the nodes on this JDK (their JAVA_HOME). Default: the one that their launcher finds")
    private Path jdk;

    @Option(names = {"--java-opts", "--jvm-opts"}, paramLabel = "OPTIONS",
            description = "More options for the nodes' JVMs, quoted as one word: --java-opts='-Xint -Xmx64m'. "
                + "Default: none")
    private String options = "";

    @Option(names = "--profile", paramLabel = "WHAT", hideParamSyntax = true,
            description = "Draw a flame graph for each node that runs on a JVM. cpu: processor time. alloc: allocated "
                + "memory. lock: time spent waiting for locks. Default: none")
    private Profile profile;

    NodeJvm jvm() {
        return new NodeJvm(jdk == null ? null : jdk("--jdk", jdk), options.strip());
    }

    /** A JDK's directory as a node's launcher takes it. */
    public static Path jdk(String flag, Path directory) {
        OptionRules.require(Jdk.version(directory).isPresent(), flag + " is '" + directory
                + "', and there is no JDK: a directory with bin/java in it is needed");
        return directory.toAbsolutePath().normalize();
    }

    Profile profile() {
        return profile;
    }
}
