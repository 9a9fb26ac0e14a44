package gcounter.lab.profile;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites {@code -XX:StartFlightRecording} so that each node records to a file of its own. Otherwise the last node to
 * exit would overwrite the recordings of the others. Stateless.
 */
public final class FlightRecording {
    /** Switches off the events that hold the environment, the properties and the options, with their passwords. */
    public static final List<String> WITHOUT_SECRETS = List.of("jdk.InitialEnvironmentVariable#enabled=false",
            "jdk.InitialSystemProperty#enabled=false", "jdk.JVMInformation#enabled=false",
            "jdk.SystemProcess#enabled=false");

    private static final Pattern OPTION = Pattern.compile("-XX:StartFlightRecording(?:[=:](\\S*))?(?=\\s|$)");
    private static final Pattern FILE = Pattern.compile("(?:^|,)filename=[^,]*");
    /** By default the JVM announces a recording on stdout, which a node reserves for messages. */
    private static final String SILENT = " -Xlog:jfr*=off -Xlog:jfr*=error:stderr";

    private FlightRecording() {
    }

    /** Returns whether any variable asks for a recording. */
    static boolean isIn(Map<String, String> environment) {
        return environment.values().stream().anyMatch(value -> OPTION.matcher(value).find());
    }

    /** Directs the recordings that the options ask for to a file. */
    static String to(Path file, String options) {
        Matcher option = OPTION.matcher(options);
        if (!option.find()) {
            return options;
        }
        String start = "-XX:StartFlightRecording=filename=" + file + "," + String.join(",", WITHOUT_SECRETS);
        return option.replaceAll(found -> Matcher.quoteReplacement(start + withoutFilename(found.group(1)))) + SILENT;
    }

    private static String withoutFilename(String parameters) {
        String others = parameters == null ? "" : FILE.matcher(parameters).replaceAll("").replaceFirst("^,", "");
        return others.isEmpty() ? "" : "," + others;
    }
}
