package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            -Xint -Xmx1g -XX:+UseG1GC -XX:MaxInlineSize=70 | -Xint -Xmx1g -XX:+UseG1GC -XX:MaxInlineSize=70
            -Xint -Dhttps.proxyPassword=abc                | -Xint -Dhttps.proxyPassword=***
            -Dpin=1234 -Dverbose                           | -Dpin=*** -Dverbose
            -Da="b -Xint -Dc" -Xint                        | -Da=*** -Xint
            '-Da=b -Dc' "-Xint"                            | -Da=*** "-Xint"
            -Da="b -Dc                                     | -Da=***
            -Da:b -Dme@host=c                              | *** ***
            -javaagent:apm.jar=token=abc -XX:OnError=abc   | *** ***
            -Xrunjdwp:abc -Xlog:gc:file=abc                | *** ***
            --password 1234 @options                       | *** *** ***
            """)
    void keepsOnlyTuningFlagsAndTheNamesOfProperties(String options, String masked) {
        assertThat(Secrets.maskOptions(options)).isEqualTo(masked);
        assertThat(Secrets.maskOptions(masked)).isEqualTo(masked);
    }

    @ParameterizedTest
    @CsvSource({"GOMAXPROCS, 2, 2", "GOGC, off, off", "MALLOC_ARENA_MAX, 2, 2", "MALLOC_CONF, abc, ***",
        "MAVEN_OPTS, 1234, ***", "LD_PRELOAD, /abc.so, ***", "java-opts, -Da=b, -Da=b", "jdk, 17.0.1, 17.0.1"})
    void masksOnlyVariables(String name, String value, String masked) {
        assertThat(Secrets.maskVariables(Map.of(name, value))).containsEntry(name, masked);
    }

    @ParameterizedTest
    @CsvSource({"test --password abc --rate 1, test --password *** --rate 1",
        "test --password=abc, test --password=***",
        "test --password --rate 1, test --password --rate 1", "test -- --password abc, test -- --password abc"})
    void masksThePasswordOfTheWorkbench(String typed, String masked) {
        assertThat(Secrets.maskPassword(List.of(typed.split(" ")))).containsExactly(masked.split(" "));
    }
}
