package gcounter.lab.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the version of a JDK without starting it. Stateless. */
public final class Jdk {
    private static final Pattern FIELD = Pattern.compile("(?m)^(?:JAVA_RUNTIME_VERSION|JAVA_VERSION)=\"([^\"]*)\"");

    private Jdk() {
    }

    /** Returns the version that a launcher finds through JAVA_HOME or the PATH, or an empty string. */
    static String version(Map<String, String> environment) {
        return home(environment).flatMap(Jdk::version).orElse("");
    }

    /** Returns the version of the JDK in a directory, if it holds one. */
    public static Optional<String> version(Path home) {
        try {
            String release = Files.readString(home.resolve("release"));
            return FIELD.matcher(release).results().map(field -> field.group(1))
                    .max((one, other) -> Integer.compare(one.length(), other.length()));
        } catch (IOException _) {
            return Files.isExecutable(home.resolve("bin/java")) ? Optional.of("unknown") : Optional.empty();
        }
    }

    private static Optional<Path> home(Map<String, String> environment) {
        String home = environment.getOrDefault("JAVA_HOME", "");
        if (!home.isEmpty()) {
            return Optional.of(Path.of(home));
        }
        return SearchPath.find("java", environment).flatMap(Jdk::homeOf);
    }

    /** Returns the directory of the JDK that has this {@code bin/java}. */
    public static Optional<Path> homeOf(Path java) {
        try {
            return Optional.of(java.toRealPath()).map(Path::getParent).map(Path::getParent);
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
