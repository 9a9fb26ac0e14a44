package gcounter.lab.program;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out whether one of our launchers would run something else than the user means. Stateless. */
public final class NodeCheck {
    /** A line of {@code -XX:+PrintFlagsFinal}: the flag's name, its value and its kind. */
    private static final Pattern FLAG = Pattern.compile("(?m)^ *\\w+ (\\w+) +:?= (\\S*) +\\{(.*?)}");
    private static final String WITH_C2 = "-XX:TieredStopAtLevel=4";
    /** The listing goes to stdout, because a wrapper may send stderr to a log. */
    private static final String LIST = " -XX:-DisplayVMOutputToStderr -XX:+PrintFlagsFinal -version";
    private static final String NOT_PASSED_ON = " does not pass JVM options on: let it start a launcher of this release"
            + " with its own environment, or give the launcher to --bin";

    private NodeCheck() {}

    /**
     * Starts a launcher's JVM without the node, which also makes the class-data archive for its options. Returns a
     * refusal if the JVM rejects the variant's options, or if it lacks the compiler that reads one of them.
     *
     * @param directory the node's working directory
     */
    public static Optional<String> uselessOptions(Path program, NodeJvm jvm, Path directory)
            throws InterruptedException {
        boolean trainsACache = JvmOptions.have("AOTCacheOutput", JvmOptions.ofANode(jvm.options()));
        ProgramFiles files = ProgramFiles.of(program);
        boolean isWrapper = !jvm.options().isEmpty() && files.wrapsOurLauncher();
        if (trainsACache || !(isWrapper || files.isOurLauncher())) {
            return Optional.empty(); // a JVM without the node would replace that cache with a useless one
        }
        try {
            String listing = listFlags(program, jvm, directory);
            boolean isLost = isWrapper && !FLAG.matcher(listing).find();
            return isLost ? Optional.of(program + NOT_PASSED_ON) : unreadFlag(jvm.options(), listing);
        } catch (Command.Failed e) {
            boolean isTheirFault = !jvm.options().isEmpty() && starts(program, new NodeJvm(jvm.jdk(), ""), directory);
            String refusal = program.getFileName() + " can't start in " + directory + " with " + jvm.options() + ": "
                    + complaint(e);
            return isTheirFault ? Optional.of(refusal) : Optional.empty(); // otherwise the run reports it
        }
    }

    private static boolean starts(Path program, NodeJvm jvm, Path directory) throws InterruptedException {
        try {
            listFlags(program, jvm, directory);
            return true;
        } catch (Command.Failed _) {
            return false;
        }
    }

    private static String listFlags(Path program, NodeJvm jvm, Path directory)
            throws Command.Failed, InterruptedException {
        NodeJvm listing = new NodeJvm(jvm.jdk(), jvm.options() + LIST);
        Map<String, String> environment = listing.environment(program);
        environment.putAll(NodeBuild.skippedChecks(program, List.of()));
        environment.put("GCOUNTER_AWAIT_ARCHIVE", "1");
        return Command.run(directory, environment, List.of(program.toString()));
    }

    private static String complaint(Command.Failed failure) {
        return failure.getMessage().lines().filter(line -> !line.contains("Picked up ") && !FLAG.matcher(line).find())
                .map(String::strip).collect(Collectors.joining(" ")).replaceFirst("\\.$", "");
    }

    /** @param listing the output of {@code -XX:+PrintFlagsFinal} */
    private static Optional<String> unreadFlag(String options, String listing) {
        Map<String, String> values = new HashMap<>();
        Set<String> ofC2 = new HashSet<>();
        for (MatchResult flag : FLAG.matcher(listing).results().toList()) {
            values.put(flag.group(1), flag.group(2));
            if (flag.group(3).startsWith("C2")) {
                ofC2.add(flag.group(1));
            }
        }
        if ("4".equals(values.get("TieredStopAtLevel"))) {
            return Optional.empty();
        }
        return JvmOptions.parse(Stream.of(options)).stream().map(JvmOption::name).filter(ofC2::contains).findFirst()
                .map(flag -> flag + " has no effect, because only the optimising compiler reads it, and the node runs"
                        + " without that compiler. To turn it on for both sides, put COUNTER_JAVA_OPTS=" + WITH_C2
                        + " before the command. If a wrapper sets that variable, add the flag there");
    }
}
