package gcounter.lab.run;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import gcounter.lab.program.Conditions;
import gcounter.lab.program.JvmOptions;
import gcounter.lab.program.ProgramVariables;
import gcounter.lab.program.Secrets;
import gcounter.services.shell.CommandText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The environment variables that a run passes on to the JVMs that it measures, and that change how they run. Immutable.
 *
 * @param values the value of each variable, by name. {@link Secrets} are masked, also in the record of an earlier run
 */
public record InheritedVariables(@JsonValue Map<String, String> values) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public InheritedVariables {
        values = new TreeMap<>(Secrets.maskVariables(values));
    }

    /**
     * Picks the variables that reach a JVM. For example, {@code MAVEN_OPTS} does not.
     *
     * @param ofLauncher the variable with the JVM's options, such as {@code COUNTER_JAVA_OPTS}; empty if no launcher
     *     starts the JVM
     */
    public static InheritedVariables of(Map<String, String> environment, String ofLauncher) {
        Map<String, String> values = Conditions.variablesIn(environment);
        values.keySet().removeIf(name -> !name.equals(ofLauncher) && !affectsEveryJvm(name));
        return new InheritedVariables(values);
    }

    /** Returns the variables that a node gets from this process. */
    public static InheritedVariables ofNodes() {
        return of(System.getenv(), JvmOptions.LAUNCHER_VARIABLE);
    }

    private static boolean affectsEveryJvm(String name) {
        return JvmOptions.JAVA_VARIABLES.contains(name) || ProgramVariables.OF_EVERY_PROGRAM.matcher(name).matches();
    }

    /** Returns a sentence that names the variables, if there are any. */
    public Optional<String> remark() {
        return remark("The measured processes");
    }

    /** @param subject the start of the sentence, such as "The new run" */
    public Optional<String> remark(String subject) {
        return values.isEmpty() ? Optional.empty() : Optional.of(subject + " inherited " + this + ".");
    }

    /** Returns a sentence with the names of both sides, if their variables differ. */
    public List<String> contrast(String side, InheritedVariables others, String otherSide) {
        return asCondition().contrast(side, others.asCondition(), otherSide);
    }

    private Conditions asCondition() {
        return new Conditions(Map.of("inherited variables", toString()));
    }

    /** Returns the variables as a shell's command line sets them, or "none". */
    @Override
    public String toString() {
        return values.isEmpty() ? "none" : values.entrySet().stream()
                .map(variable -> variable.getKey() + "=" + CommandText.quoted(String.valueOf(variable.getValue())))
                .collect(Collectors.joining(" "));
    }
}
