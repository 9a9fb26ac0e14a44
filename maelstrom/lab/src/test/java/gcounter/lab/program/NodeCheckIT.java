package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.lab.experiment.Builds;
import gcounter.lab.experiment.Variant;
import gcounter.testkit.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks the node's real launcher, and a real JVM. */
class NodeCheckIT {
    private static final Path LAUNCHER = Repository.path("maelstrom/counter");

    @TempDir
    private Path directory;

    private Optional<String> refusal(String options) throws InterruptedException {
        return NodeCheck.uselessOptions(LAUNCHER, new NodeJvm(null, options), directory);
    }

    @ParameterizedTest
    @CsvSource({"-XX:-DoEscapeAnalysis, DoEscapeAnalysis", "-Xss1m -XX:MaxInlineSize=70, MaxInlineSize"})
    void refusesAFlagOfACompilerThatIsOff(String options, String flag) throws InterruptedException {
        assertThat(refusal(options).orElseThrow()).startsWith(flag).contains("-XX:TieredStopAtLevel=4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:TieredStopAtLevel=4 -XX:-DoEscapeAnalysis", "-XX:-TieredCompilation -XX:-UseSuperWord",
        "-XX:C1MaxInlineSize=70", "-Dunused=1"})
    void takesOptionsThatReachTheNode(String options) throws InterruptedException {
        assertThat(refusal(options)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"-XX:+UseCompactObjectHeader, Did you mean", "-XX:AOTCache=none.aot, none.aot is missing"})
    void saysWhyANodeCannotStart(String options, String reason) throws InterruptedException {
        assertThat(refusal(options).orElseThrow()).contains(reason).hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "COUNTER_JAVA_OPTS='-Xmx64m -Xss2m'", "COUNTER_JAVA_OPTS=${COUNTER_JAVA_OPTS:--Xss2m}",
        "COUNTER_JAVA_OPTS=\"$COUNTER_JAVA_OPTS -Xss2m -Xmx64m\"",
        "COUNTER_JAVA_OPTS='-Xss2m -XX:+UseG1GC -Xms1g'"})
    void optionsGetPastAWrapperAndLeaveItsOwn(String assignment) throws Exception {
        Path wrapper = Files.writeString(directory.resolve("wrapper"),
                "#!/bin/sh\n" + assignment + " exec " + LAUNCHER + "\n");
        assertThat(wrapper.toFile().setExecutable(true)).isTrue();
        NodeJvm listing = new NodeJvm(null, "-Xmx512m -XX:+UseParallelGC -XX:+PrintCommandLineFlags -version");

        String flags = Command.run(directory, listing.environment(wrapper), List.of(wrapper.toString()));

        assertThat(flags).contains("-XX:MaxHeapSize=536870912", "-XX:+UseParallelGC");
        assertThat(flags.contains("-XX:ThreadStackSize=2048")).isEqualTo(!assignment.isEmpty());
        assertThat(NodeCheck.uselessOptions(wrapper, new NodeJvm(null, "-XX:-DoEscapeAnalysis"), directory))
                .hasValueSatisfying(refusal -> assertThat(refusal).startsWith("DoEscapeAnalysis"));
    }

    @ParameterizedTest
    @CsvSource({"2>/dev/null exec, false", "GCOUNTER_VARIANT_OPTS= exec, true"})
    void refusesAWrapperThatLosesTheOptions(String start, boolean isRefused) throws Exception {
        Path wrapper = Files.writeString(directory.resolve("wrapper"), "#!/bin/sh\n" + start + " " + LAUNCHER + "\n");
        assertThat(wrapper.toFile().setExecutable(true)).isTrue();

        assertThat(NodeCheck.uselessOptions(wrapper, new NodeJvm(null, "-Xint"), directory).isPresent())
                .isEqualTo(isRefused);
    }

    @Test
    void noRevisionRunsWithAnAotCache() {
        List<Variant> variants =
                List.of(new Variant("before", "HEAD", "", ""), new Variant("aot", "", "", "-XX:AOTCache=node.aot"));

        assertThatThrownBy(() -> new Builds(variants, Map.of(), _ -> { })).hasMessageContainingAll("AOTCache", "--rev");
    }
}
