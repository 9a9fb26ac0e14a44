package gcounter.maelstrom.rehearsal;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Keeps HotSpot's optimising compiler, C2, from compiling until it is closed. C2 needs seconds of CPU time for the
 * workbench, and would take them from the nodes while they are measured. The quick compiler, C1, needs a tenth of that.
 *
 * <p>The limit applies to rates from 1,000 to 300,000 operations a second, in measurements that take less than 1,000 s.
 * Faster and longer ones need the code of C2. So does a load with TLS, which never sets the limit.
 * {@code MAELSTROM_JAVA_OPTS=-XX:TieredStopAtLevel=4} keeps C2 in any test, because the user's choice has priority.
 *
 * <p>The limit applies to the whole JVM. Main thread.
 */
public final class CompilerLimit implements AutoCloseable {
    private static final String DIRECTIVE = "[{match: \"*.*\", c2: {Exclude: true}}]";
    /** A user who sets one of these has chosen the compilers. */
    private static final String[] CHOICES = {"TieredCompilation", "TieredStopAtLevel", "CompilationMode"};
    /** On two cores, the code of C1 sends about half a million operations a second, and that of C2 a third more. */
    private static final double HIGHEST_RATE = 300_000;
    /** From this many seconds on, C2 has finished within the first hundredth of a test, and the rest gains from it. */
    private static final double LONG_TEST = 1000;

    private final boolean isSet;

    private CompilerLimit(boolean isSet) {
        this.isSet = isSet;
    }

    /** No limit. */
    public static CompilerLimit none() {
        return new CompilerLimit(false);
    }

    /**
     * Sets the limit if a measurement gains from it, unless the user has chosen the compilers.
     *
     * @param rate    the operations per second
     * @param seconds how long the measurement takes
     */
    public static CompilerLimit during(double rate, double seconds) {
        if (rate < WorkbenchRehearsal.LEAST_RATE || rate > HIGHEST_RATE || seconds >= LONG_TEST) {
            return none();
        }
        try {
            if (hasUserChosen()) {
                return none();
            }
            addDirective();
            return new CompilerLimit(true);
        } catch (IOException | JMException | IllegalArgumentException _) {
            // The test runs with C2 then, and reports the delay that this causes.
            return none();
        }
    }

    private static boolean hasUserChosen() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return Stream.of(CHOICES).map(jvm::getVMOption).map(VMOption::getOrigin)
                .anyMatch(origin -> origin != VMOption.Origin.DEFAULT);
    }

    /** The JVM reads directives only from a file. */
    private static void addDirective() throws IOException, JMException {
        Path file = Files.createTempFile("maelstrom", ".json");
        try {
            Files.writeString(file, DIRECTIVE);
            Object[] arguments = {new String[] {'"' + file.toString() + '"'}};
            command("compilerDirectivesAdd", arguments, new String[] {String[].class.getName()});
        } finally {
            Files.delete(file);
        }
    }

    private static void command(String name, Object[] arguments, String[] signature) throws JMException {
        ObjectName commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
        ManagementFactory.getPlatformMBeanServer().invoke(commands, name, arguments, signature);
    }

    /** Lifts the limit. Methods that C2 was refused keep the code of C1. */
    @Override
    public void close() {
        if (isSet) {
            try {
                command("compilerDirectivesRemove", null, null);
            } catch (JMException _) {
                // The limit stays, which only slows the checks down.
            }
        }
    }
}
