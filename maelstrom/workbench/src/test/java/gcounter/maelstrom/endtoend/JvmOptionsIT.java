package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.program.JvmOptions;
import gcounter.testkit.Await;
import gcounter.testkit.Repository;
import gcounter.testkit.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts real JVMs to test that the user's options replace the defaults, in the launchers and in JMH's forks. */
@Thorough
class JvmOptionsIT {
    private static final String JDK = System.getProperty("java.home");
    private static final List<String> DEFAULTS = List.of("-XX:+UseSerialGC", "-Xms16m", "-Xmx128m", "-XX:-UsePerfData");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "-XX:+UseG1GC,                  -XX:+UseSerialGC",
        "-XX:+UseParallelGC,            -XX:+UseSerialGC",
        "-XX:+UseZGC,                   -XX:+UseSerialGC",
        "-XX:-UseG1GC,                  ''",
        "-XX:+UseGCOverheadLimit,       ''",
        "-XX:+UsePerfData,              -XX:-UsePerfData",
        "-Xmx1G,                        -Xmx128m",
        "-Xmx16384k,                    -Xmx128m",
        "-Xmx8m,                        -Xms16m -Xmx128m",
        "-XX:MaxHeapSize=8388608,       -Xms16m -Xmx128m",
        "-Xms128m,                      -Xms16m",
        "-Xms256m,                      -Xms16m -Xmx128m",
        "-XX:MinHeapSize=256m,          -Xms16m -Xmx128m",
        "-XX:SoftMaxHeapSize=200m,      -Xmx128m",
        "-Xmn8m,                        ''",
        "-Xmn32m,                       -Xms16m",
        "-Xmn128m,                      -Xms16m -Xmx128m",
        "-XX:MaxNewSize=128m,           -Xmx128m",
        "-XX:MaxRAMPercentage=12.5,     -Xmx128m",
        "-XX:InitialRAMPercentage=1,    -Xms16m -Xmx128m",
        "-Dnote=-Xmx8m,                 ''",
    })
    void launchersAndForksDropTheSameDefaults(String option, String replaced) throws Exception {
        List<String> remaining = new ArrayList<>(DEFAULTS);
        remaining.removeAll(List.of(replaced.split(" ")));
        assertThat(JvmOptions.remainingDefaults(DEFAULTS, List.of(option), Map.of())).isEqualTo(remaining);
        assertThat(options("counter", "COUNTER_JAVA_OPTS", option)).contains(option)
                .filteredOn(DEFAULTS::contains).isEqualTo(remaining);
    }

    @ParameterizedTest
    @CsvSource({"counter, JAVA_TOOL_OPTIONS", "counter, JDK_JAVA_OPTIONS", "counter, _JAVA_OPTIONS",
        "counterd, COUNTERD_JAVA_OPTS", "counterd, JAVA_TOOL_OPTIONS",
        "maelstrom, MAELSTROM_JAVA_OPTS", "maelstrom, JAVA_TOOL_OPTIONS"})
    void everyVariableReplacesDefaults(String launcher, String variable) throws Exception {
        assertThat(options(launcher, variable, "-XX:+UseG1GC -Xmx48m")).contains("-XX:+UseG1GC", "-XX:-UsePerfData")
                .filteredOn(option -> option.startsWith("-Xmx")).containsExactly("-Xmx48m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"@", "-XX:VMOptionsFile="})
    void optionsInAFileReplaceDefaults(String prefix) throws Exception {
        String option = prefix + Files.writeString(directory.resolve("options"), "\"-XX:+UseG1GC\"\r\n-Xmx8m\n");
        assertThat(JvmOptions.remainingDefaults(DEFAULTS, List.of(), Map.of("JDK_JAVA_OPTIONS", option)))
                .containsExactly("-XX:-UsePerfData");
        assertThat(options("counter", "JDK_JAVA_OPTIONS", option)).filteredOn(DEFAULTS::contains)
                .containsExactly("-XX:-UsePerfData");
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:TieredStopAtLevel=4,           -XX:TieredStopAtLevel=1",
        "-XX:-TieredCompilation,            -XX:TieredStopAtLevel",
        "-XX:CompilationMode=high-only,     -XX:TieredStopAtLevel",
        "-XX:Tier4InvocationThreshold=1000, -XX:TieredStopAtLevel",
        "-XX:NonProfiledCodeHeapSize=64m,   -XX:TieredStopAtLevel",
    })
    void aNodeDropsTuningThatNoLongerFits(String option, String dropped) throws Exception {
        assertThat(options("counter", "COUNTER_JAVA_OPTS", option)).contains(option)
                .noneMatch(kept -> kept.startsWith(dropped));
    }

    @Test
    void aNodeHasTheQuickCompilerAloneAndTheDaemonBoth() throws Exception {
        assertThat(options("counter", "COUNTER_JAVA_OPTS", "")).contains("-XX:TieredStopAtLevel=1");
        assertThat(options("counterd", "COUNTERD_JAVA_OPTS", "")).noneMatch(option -> option.contains("Tier"));
    }

    @Test
    void aNodeKeepsTheUsersLogFile() throws Exception {
        options("counter", "JAVA_TOOL_OPTIONS", "-Xlog:gc:file=gc.log");
        assertThat(directory.resolve("gc.log")).content().contains("Using Serial");
    }

    @Test
    void aFlagReplacesTheCollectorInTheEnvironment() {
        Path launcher = Path.of("../counter");
        assertThat(JvmOptions.of(launcher, "-XX:+UseZGC", Map.of("COUNTER_JAVA_OPTS", "-XX:+UseG1GC -Xint")))
                .isEqualTo(Map.entry("COUNTER_JAVA_OPTS", "-Xint -XX:+UseZGC"));
    }

    /** Returns the options with which a launcher's JVM has started. */
    private List<String> options(String launcher, String variable, String value) throws Exception {
        Map<String, String> environment = new HashMap<>(Map.of("JAVA_HOME", JDK, variable, value,
                "XDG_CACHE_HOME", directory.toString()));
        environment.merge("_JAVA_OPTIONS", " -XX:+UnlockDiagnosticVMOptions -XX:+LogVMOutput -XX:LogFile=jvm.xml",
                String::concat);
        Path output = directory.resolve("output");
        ProcessBuilder version = new ProcessBuilder(Repository.path("maelstrom/" + launcher).toString(), "--version")
                .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
        version.environment().putAll(environment);
        int status = Await.exit(version.start());
        assertThat(status).as(Files.readString(output)).isZero();
        return List.of(Files.readString(directory.resolve("jvm.xml")).split("</?args>")[1].split("\\s+"));
    }
}
