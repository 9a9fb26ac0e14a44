package gcounter.lab.program;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The circumstances of a measurement that may change its figures, such as the JDK, the options or the processors.
 * Tests, JMH's results and whole runs all have theirs in this form. Immutable.
 *
 * @param all    the value of each condition, by name
 * @param masked what is shown in place of the values that may hold {@link Secrets}
 */
public record Conditions(Map<String, String> all, Map<String, String> masked) {
    public static final Conditions NONE = new Conditions(Map.of());

    /** The executable of a node's JVM, or {@link #NO_JAVA}. Absent if the node had ended. */
    public static final String JAVA = "java";
    public static final String NO_JAVA = "none";
    /** The {@link Interpreter} that a node ran on, with a checksum. Absent if it had none, or had ended. */
    public static final String INTERPRETER = "interpreter";
    /** The arguments that a baseline has ignored. */
    public static final String IGNORED = "ignored-arguments";

    private static final List<String> DESCRIPTIVE =
            List.of("program", "program-hash", "maelstrom-hash", "commit", "java-opts", JAVA, INTERPRETER, IGNORED);

    public Conditions(Map<String, String> all) {
        this(all, Map.of());
    }

    /**
     * Returns the conditions of a node's program: its path and a hash of its files, the commit, the JDK, the
     * processors, and the environment variables that change how programs run.
     * Those are masked, so the options that the user has typed also have a condition of their own.
     *
     * @param inherited the variables of this process
     */
    public static Conditions of(Path program, NodeJvm jvm, Map<String, String> inherited) throws InterruptedException {
        Map<String, String> environment = jvm.environment(program, inherited);
        Map<String, String> all = new LinkedHashMap<>();
        all.put("program", program.toString());
        all.put("program-hash", ProgramFiles.of(program).hash());
        all.put("commit", Revision.commitOf(program));
        all.put("jdk", Jdk.version(environment));
        all.put("processors", Integer.toString(Runtime.getRuntime().availableProcessors()));
        CpuQuota.current().ifPresent(quota -> all.put("cpu-quota", quota.toString()));
        all.put("java-opts", jvm.options());
        all.putAll(variablesIn(environment));
        all.values().removeIf(String::isEmpty);
        return new Conditions(all);
    }

    /** Returns a new map of the variables that change how programs run, masked. Blank ones are left out. */
    public static Map<String, String> variablesIn(Map<String, String> environment) {
        Map<String, String> variables = new TreeMap<>();
        environment.forEach((name, value) -> {
            if (Secrets.isRecorded(name) && !value.isBlank()) {
                variables.put(name, value.strip());
            }
        });
        return Secrets.maskVariables(variables);
    }

    /** Returns these conditions with one more, unless its value is empty. */
    public Conditions with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(all);
        more.put(name, value);
        return value.isEmpty() ? this : new Conditions(more, masked);
    }

    /** Returns a value as it may be shown. */
    public String get(String name) {
        return masked.getOrDefault(name, all.getOrDefault(name, "unknown"));
    }

    /** Leaves out those that only a test shows, or that follow from the others or the program's {@code Fingerprint}. */
    public Conditions withoutDescriptions() {
        Map<String, String> others = new LinkedHashMap<>(all);
        others.keySet().removeIf(name -> DESCRIPTIVE.contains(name) || Secrets.isRecorded(name));
        return new Conditions(others, masked);
    }

    /** Returns the names of the conditions that differ. */
    public Set<String> differences(Conditions others) {
        return Stream.concat(all.keySet().stream(), others.all.keySet().stream())
                .filter(name -> !Objects.equals(all.get(name), others.all.get(name)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns a sentence for each condition that differs, with the names of both sides. */
    public List<String> contrast(String side, Conditions others, String otherSide) {
        return differences(others).stream().map(name -> contrast(name, side, others.get(name), otherSide)).toList();
    }

    private String contrast(String name, String side, String otherValue, String otherSide) {
        if (get(name).equals(otherValue)) {
            return "Different " + name + ": " + side + " and " + otherSide + " differ in a masked value of "
                    + otherValue + ".";
        }
        return "Different " + name + ": " + get(name) + " for " + side + ", " + otherValue + " for " + otherSide + ".";
    }
}
