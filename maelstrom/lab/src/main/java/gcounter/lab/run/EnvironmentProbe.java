package gcounter.lab.run;

import gcounter.lab.program.CpuQuota;
import gcounter.lab.program.Machine;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/** Records the machine of a run, and the load that other programs put on it meanwhile. Main thread. */
public final class EnvironmentProbe {
    private static final double NANOS = 1e9;
    private static final double HUNDREDTHS = 100;
    private static final double THOUSANDTHS = 1000;
    // Indexes into the first line of /proc/stat, and into /proc/self/stat after the program's name.
    private static final int IDLE = 3;
    private static final int WAITING = 4;
    private static final int STOLEN = 7;
    private static final int STATES = 8;
    private static final int OWN_TIMES = 11;
    private static final int OWN_TIMES_END = 15;

    /**
     * Ticks since the machine started; NaN on systems other than Linux.
     *
     * @param own the ticks of this process and of its children that have ended
     */
    private record Ticks(double all, double busy, double stolen, double own) {}

    /** The code that a run measures, as {@link Environment} describes it. */
    public record Subject(String commit, String jmh, Map<String, Provenance> variants) {}

    private final Subject subject;
    private final Instant date = Instant.now();
    private final long start = System.nanoTime();
    private final double loadBefore = load();
    private final Ticks before = ticks();
    private final double throttledBefore = throttledSeconds();

    public EnvironmentProbe(Subject subject) {
        this.subject = subject;
    }

    /**
     * Returns the record of the run so far.
     *
     * @param arguments the arguments that resume the run; empty if it can't be resumed
     * @param flags     the JVM options of the forks
     * @param earlier   how long the run took before it was resumed
     */
    public Environment environment(String command, List<String> arguments, List<String> flags,
            InheritedVariables variables, Duration earlier) {
        Ticks after = ticks();
        double all = after.all - before.all;
        double others = after.busy - before.busy - (after.own - before.own);
        return new Environment(command, subject.commit, date.truncatedTo(ChronoUnit.MINUTES).toString(),
                earlier.toSeconds() + Math.round((System.nanoTime() - start) / NANOS), Machine.describe(), flags,
                subject.jmh, round(loadBefore, HUNDREDTHS), round(load(), HUNDREDTHS), share(others / all),
                share((after.stolen - before.stolen) / all), round(throttledSeconds() - throttledBefore, HUNDREDTHS),
                arguments, subject.variants, Map.of(), List.of(), null, variables, List.of());
    }

    private static double share(double value) {
        return Double.isNaN(value) ? -1 : Math.max(0, round(value, THOUSANDTHS));
    }

    private static double round(double value, double steps) {
        return Math.round(value * steps) / steps;
    }

    private static double load() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }

    private static Ticks ticks() {
        List<String> machine = lines("/proc/stat");
        List<String> self = lines("/proc/self/stat");
        if (machine.isEmpty() || self.isEmpty()) {
            return new Ticks(Double.NaN, Double.NaN, Double.NaN, Double.NaN);
        }
        double[] states = numbers(machine.getFirst(), 1, STATES + 1);
        double all = DoubleStream.of(states).sum();
        // The name, in parentheses, may hold spaces: count from behind it.
        String stat = self.getFirst();
        double[] own = numbers(stat.substring(stat.lastIndexOf(')') + 2), OWN_TIMES, OWN_TIMES_END);
        return new Ticks(all, all - states[IDLE] - states[WAITING] - states[STOLEN], states[STOLEN],
                DoubleStream.of(own).sum());
    }

    private static double[] numbers(String line, int from, int to) {
        return Arrays.stream(line.split("\\s+"), from, to).mapToDouble(Double::parseDouble).toArray();
    }

    /** Returns the time for which a CPU quota has stopped this cgroup; 0 without a quota. */
    private static double throttledSeconds() {
        return CpuQuota.current().map(CpuQuota::throttledSeconds).orElse(0.0);
    }

    private static List<String> lines(String file) {
        try {
            return Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return List.of();
        }
    }
}
