package gcounter.maelstrom.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test has a JVM of its own, because the limit applies to all of it and depends on its options. */
class CompilerLimitTest {
    @TempDir
    private Path directory;

    /** Prints whether C2 is excluded during each measurement, and after the last. */
    static final class Probe {
        private static final double[][] RATES_AND_SECONDS = {{100, 20}, {30_000, 15}, {500_000, 15}, {30_000, 3600}};

        public static void main(String[] args) throws JMException {
            for (double[] measurement : RATES_AND_SECONDS) {
                CompilerLimit limit = CompilerLimit.during(measurement[0], measurement[1]);
                try (limit) {
                    System.out.println(isExcluded());
                }
            }
            System.out.println(isExcluded());
        }

        private static boolean isExcluded() throws JMException {
            ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
            Object directives =
                    ManagementFactory.getPlatformMBeanServer().invoke(commands, "compilerDirectivesPrint", null, null);
            return directives.toString().contains("Exclude:true");
        }
    }

    private List<String> probe(String option) throws Exception {
        Path temporary = Files.createDirectory(directory.resolve("with space"));
        Process process = new ProcessBuilder(Jvm.command(option, "-Djava.io.tmpdir=" + temporary, "-cp",
                System.getProperty("java.class.path"), Probe.class.getName())).start();
        List<String> lines = process.inputReader().lines().toList();
        assertThat(Await.exit(process)).isZero();
        assertThat(temporary).isEmptyDirectory();
        return lines;
    }

    @Test
    void appliesOnlyToShortTestsAtAHighRateThatTheQuickCompilerCarries() throws Exception {
        assertThat(probe("-XX:+UseSerialGC")).containsExactly("false", "true", "false", "false", "false");
    }

    @Test
    void theUsersChoiceOfCompilersWins() throws Exception {
        assertThat(probe("-XX:TieredStopAtLevel=4")).hasSize(5).containsOnly("false");
    }
}
