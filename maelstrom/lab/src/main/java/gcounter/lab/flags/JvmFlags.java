package gcounter.lab.flags;

import gcounter.lab.profile.Profile;
import gcounter.lab.program.Jdk;
import gcounter.lab.program.NodeJvm;
import gcounter.services.flags.OptionRules;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The flags that choose the JDK, the JVM options and the profiler for a test's nodes. Main thread. */
public final class JvmFlags {
    private static final int OLDEST_JDK = 25;
    private static final Pattern FEATURE = Pattern.compile("\\d{1,9}");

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
        return new NodeJvm(jdk == null ? null : jdk(jdk), options.strip());
    }

    /** Checks that {@code --jdk} names a JDK that is not known to be too old, and returns its absolute path. */
    static Path jdk(Path directory) {
        String given = "--jdk is '" + directory + "', ";
        Optional<String> version = Jdk.version(directory);
        OptionRules.require(version.isPresent(),
                given + "and there is no JDK: a directory with bin/java in it is needed");
        requireRecent(given, version.get());
        return directory.toAbsolutePath().normalize();
    }

    /** Checks that a flag names a {@code java} that is not known to be too old. It may be a script of the user. */
    public static void checkJava(String flag, Path java) {
        Jdk.homeOf(java).flatMap(Jdk::version)
                .ifPresent(version -> requireRecent(flag + " is '" + java + "', ", version));
    }

    private static void requireRecent(String given, String version) {
        Matcher feature = FEATURE.matcher(version);
        OptionRules.require(!feature.lookingAt() || Integer.parseInt(feature.group()) >= OLDEST_JDK,
                given + "which is version " + version + ": JDK " + OLDEST_JDK + " or newer is needed");
    }

    public Profile profile() {
        return profile;
    }
}
