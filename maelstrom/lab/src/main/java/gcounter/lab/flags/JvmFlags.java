package gcounter.lab.flags;

import gcounter.lab.profile.Profile;
import gcounter.lab.program.Jdk;
import gcounter.lab.program.NodeJvm;
import gcounter.services.flags.OptionRules;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The flags that choose the JDK, the JVM options and the profiler for a test's nodes. Main thread. */
public final class JvmFlags {
    @Option(names = "--jdk", paramLabel = "DIR",
            description = "Run the nodes on this JDK (their JAVA_HOME). Default: the one that their launcher finds")
    private Path jdk;

    @Option(names = {"--java-opts", "--jvm-opts"}, paramLabel = "OPTIONS",
            description = "More options for the nodes' JVMs, quoted as one word: --java-opts='-Xint -Xmx64m'. "
                + "They replace conflicting options of maelstrom/counter, such as its collector. Default: none")
    private String options = "";

    @Option(names = "--profile", paramLabel = "WHAT", hideParamSyntax = true,
            description = "Draw a flame graph for each node that runs on a JVM. cpu: CPU time. alloc: allocated "
                + "bytes. lock: time spent waiting for locks. Default: none")
    private Profile profile;

    public NodeJvm jvm() {
        return new NodeJvm(jdk == null ? null : jdk("--jdk", jdk), options.strip());
    }

    /** Checks that a flag names a JDK, and returns its absolute path. */
    public static Path jdk(String flag, Path directory) {
        OptionRules.require(Jdk.version(directory).isPresent(), flag + " is '" + directory
                + "', and there is no JDK: a directory with bin/java in it is needed");
        return directory.toAbsolutePath().normalize();
    }

    public Profile profile() {
        return profile;
    }
}
