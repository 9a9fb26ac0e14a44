package gcounter.lab.program;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The JDK and the JVM options that the user chose for a node. Immutable.
 *
 * @param jdk     the JDK's directory; null for the one that the launcher finds
 * @param options more JVM options, separated by spaces; empty for none
 */
public record NodeJvm(Path jdk, String options) {
    /** Returns this process's environment, with the JDK and the options added. */
    public Map<String, String> environment(Path program) {
        return environment(program, System.getenv());
    }

    Map<String, String> environment(Path program, Map<String, String> inherited) {
        Map<String, String> environment = new HashMap<>(inherited);
        if (jdk != null) {
            environment.put("JAVA_HOME", jdk.toString());
        }
        if (!options.isBlank()) {
            Map.Entry<String, String> variable = JvmOptions.of(program, options, environment);
            environment.put(variable.getKey(), variable.getValue());
        }
        return environment;
    }
}
