package gcounter.lab.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InheritedVariablesTest {
    @ParameterizedTest
    @CsvSource({
        "COUNTER_JAVA_OPTS,  COUNTER_JAVA_OPTS, true",
        "COUNTER_JAVA_OPTS,  '',                false",
        "COUNTERD_JAVA_OPTS, COUNTER_JAVA_OPTS, false",
        "JAVA_TOOL_OPTIONS,  '',                true",
        "JDK_JAVA_OPTIONS,   '',                true",
        "_JAVA_OPTIONS,      '',                true",
        "LD_PRELOAD,         '',                true",
        "MALLOC_ARENA_MAX,   '',                true",
        "MAVEN_OPTS,         COUNTER_JAVA_OPTS, false",
        "JAVA_OPTS,          COUNTER_JAVA_OPTS, false",
        "NODE_OPTIONS,       COUNTER_JAVA_OPTS, false"})
    void namesOnlyTheVariablesThatReachTheJvm(String name, String ofLauncher, boolean isNamed) {
        assertThat(InheritedVariables.of(Map.of(name, "1"), ofLauncher).remark().isPresent()).isEqualTo(isNamed);
    }

    @Test
    void oneRemarkHasAllValuesAsAShellTakesThem() {
        Map<String, String> environment =
                Map.of("JDK_JAVA_OPTIONS", "-Xint", "COUNTER_JAVA_OPTS", " -Xms1g -Xmx1g ", "_JAVA_OPTIONS", " ");

        assertThat(InheritedVariables.of(environment, "COUNTER_JAVA_OPTS").remark()).hasValue(
                "The measured processes inherited COUNTER_JAVA_OPTS='-Xms1g -Xmx1g' JDK_JAVA_OPTIONS=-Xint.");
    }
}
