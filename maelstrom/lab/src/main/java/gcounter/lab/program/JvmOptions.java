package gcounter.lab.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Passes the user's options to another JVM, where they replace the options that they conflict with. Stateless. */
public final class JvmOptions {
    /** The variable that the launchers of the node and the baselines read. */
    public static final String LAUNCHER_VARIABLE = "COUNTER_JAVA_OPTS";
    /** Those launchers append it, so that options get past a wrapper that sets the first variable. */
    static final String VARIANT_VARIABLE = "GCOUNTER_VARIANT_OPTS";
    private static final String TOOL_VARIABLE = "JAVA_TOOL_OPTIONS";
    /** The variables that {@code java} reads by itself. */
    public static final List<String> JAVA_VARIABLES = List.of(TOOL_VARIABLE, "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final Pattern OPTIONS_FILE = Pattern.compile("(?:@|-XX:VMOptionsFile=)(.+)");
    private static final Pattern READ_FILE = Pattern.compile("(?:@|-XX:VMOptionsFile=|-XX:AOTCache=)(.+)");

    private JvmOptions() {
    }

    /**
     * Returns the environment variable that adds options to a node's JVM, with its new value. The variable is
     * one that the node's launcher reads, and otherwise JAVA_TOOL_OPTIONS, which every JVM reads.
     *
     * @param environment the node's variables so far; the options in them stay, unless they exclude a new one
     */
    public static Map.Entry<String, String> of(Path program, String options, Map<String, String> environment) {
        ProgramFiles files = ProgramFiles.of(program);
        String direct = files.reads(LAUNCHER_VARIABLE) ? LAUNCHER_VARIABLE : TOOL_VARIABLE;
        String name = files.wrapsOurLauncher() ? VARIANT_VARIABLE : direct;
        List<String> kept = compatible(List.of(environment.getOrDefault(name, "").split(" ")), List.of(options));
        return Map.entry(name, (String.join(" ", kept) + " " + options).strip());
    }

    /**
     * Returns those of the user's options that can stay when more are appended: all but another collector and heap
     * sizes that don't fit. An option with the same name stays too, because the JVM either takes the last one or, as
     * with {@code --add-opens}, all of them.
     */
    public static List<String> compatible(Collection<String> options, Collection<String> appended) {
        List<JvmOption> added = parse(appended.stream());
        return options.stream().filter(option -> isCompatible(JvmOption.parse(option), added)).toList();
    }

    private static boolean isCompatible(JvmOption earlier, List<JvmOption> added) {
        return added.stream().noneMatch(earlier::excludes);
    }

    /**
     * Returns the default options that the user has not replaced. For example, {@code -XX:+UseG1GC} replaces
     * {@code -XX:+UseSerialGC}, and {@code -Xmx64m} replaces both {@code -Xmx256m} and {@code -Xms256m}.
     *
     * @param options     the user's options for the JVM's command line
     * @param environment the JVM's variables, some of which hold more of the user's options
     */
    public static List<String> remainingDefaults(List<String> defaults, Collection<String> options,
            Map<String, String> environment) {
        List<JvmOption> chosen = parse(Stream.concat(options.stream(),
                JAVA_VARIABLES.stream().map(name -> environment.getOrDefault(name, ""))));
        return defaults.stream().filter(option -> !isReplaced(JvmOption.parse(option), chosen)).toList();
    }

    /** Returns a variant's options with those that the node's launcher takes from this process. */
    public static String ofANode(String options) {
        return System.getenv().getOrDefault(LAUNCHER_VARIABLE, "") + " " + options;
    }

    /** Returns whether a JVM gets a flag, from these options or from Java's own variables. */
    public static boolean have(String flag, String options) {
        return parse(withInherited(options)).stream().map(JvmOption::name).anyMatch(flag::equals);
    }

    /** Returns the files from which a JVM reads further options, and its AOT cache. */
    public static List<Path> files(String options) {
        return withInherited(options).flatMap(JvmOptions::words).map(READ_FILE::matcher).filter(Matcher::matches)
                .map(file -> Path.of(file.group(1))).filter(Files::isRegularFile).toList();
    }

    private static Stream<String> withInherited(String options) {
        Stream<String> inherited = JAVA_VARIABLES.stream().map(name -> System.getenv().getOrDefault(name, ""));
        return Stream.concat(inherited, Stream.of(options));
    }

    private static boolean isReplaced(JvmOption ours, List<JvmOption> chosen) {
        return chosen.stream().anyMatch(theirs -> ours.name().equals(theirs.name()) || ours.excludes(theirs));
    }

    static List<JvmOption> parse(Stream<String> lines) {
        return lines.flatMap(JvmOptions::words).flatMap(JvmOptions::expandFile).map(JvmOption::parse).toList();
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split("[\\s\"']+"));
    }

    private static Stream<String> expandFile(String option) {
        Matcher file = OPTIONS_FILE.matcher(option);
        try {
            return file.matches() ? words(Files.readString(Path.of(file.group(1))).replaceAll("#.*", ""))
                    : Stream.of(option);
        } catch (IOException _) {
            return Stream.empty(); // the JVM reports a file that it can't read
        }
    }
}
