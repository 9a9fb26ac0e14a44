package gcounter.lab.program;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The limit that a Linux control group (cgroup, version 1 or 2) puts on the CPU time of this process and its children.
 * The JDK only reports it rounded up to whole processors. Immutable.
 *
 * @param processors the limit, such as 0.3 in a container with {@code cpu: 300m}
 * @param group      the directory of the cgroup that sets it
 */
public record CpuQuota(double processors, Path group) {
    private static final double MICROS = 1e6;
    private static final double NANOS = 1e9;

    /** Returns the lowest quota of this process's cgroup and its ancestors, if any has one. */
    public static Optional<CpuQuota> current() {
        return of(Path.of("/proc/self"));
    }

    /** @param process a process's directory in {@code /proc} */
    static Optional<CpuQuota> of(Path process) {
        return lines(process.resolve("mountinfo")).flatMap(mount -> groups(process, mount))
                .map(group -> new CpuQuota(limit(group), group)).filter(quota -> quota.processors > 0)
                .min(Comparator.comparingDouble(CpuQuota::processors));
    }

    /**
     * Returns the process's cgroup and its ancestors, as far as they are visible in one mount.
     *
     * @param mount a line such as {@code 37 36 0:33 /docker/1f /sys/fs/cgroup/cpu rw - cgroup cgroup rw,cpu}
     */
    private static Stream<Path> groups(Path process, String mount) {
        String[] fields = mount.split(" ");
        boolean version2 = mount.contains(" - cgroup2 ");
        if (!version2 && !(mount.contains(" - cgroup ") && includesCpu(fields[fields.length - 1]))) {
            return Stream.empty();
        }
        Path mountedGroup = Path.of(fields[3]);
        Path mountPoint = Path.of(fields[4]);
        return lines(process.resolve("cgroup")).map(line -> line.split(":", 3)) // id:controllers:group
                .filter(entry -> version2 ? entry[1].isEmpty() : includesCpu(entry[1]))
                .map(entry -> mountPoint.resolve(mountedGroup.relativize(Path.of(entry[2]))).normalize())
                .flatMap(own -> Stream.iterate(own, group -> group.startsWith(mountPoint), Path::getParent));
    }

    private static boolean includesCpu(String controllers) {
        return List.of(controllers.split(",")).contains("cpu");
    }

    /** Returns quota divided by period, or 0 without a quota. Version 2 has both in one file, version 1 in two. */
    private static double limit(Path group) {
        double[] micros = Stream.of("cpu.max", "cpu.cfs_quota_us", "cpu.cfs_period_us")
                .flatMap(file -> lines(group.resolve(file))).flatMap(line -> Stream.of(line.split(" ")))
                .filter(word -> word.matches("\\d+")).mapToDouble(Double::parseDouble).toArray();
        return micros.length == 2 ? micros[0] / micros[1] : 0;
    }

    /** Returns the CPU time of all processes that share the quota, or 0 if the cgroup does not count it. */
    public double usedSeconds() {
        return number("cpu.stat", "usage_usec ") / MICROS + number("cpuacct.usage", "") / NANOS;
    }

    /** Returns how long the kernel has stopped these processes because they had used up the quota. */
    public double throttledSeconds() {
        return number("cpu.stat", "throttled_usec ") / MICROS + number("cpu.stat", "throttled_time ") / NANOS;
    }

    /** Returns the number after a prefix, or 0 if it is missing because it belongs to the other version. */
    private double number(String file, String prefix) {
        return lines(group.resolve(file)).filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(prefix.length()))).sum();
    }

    private static Stream<String> lines(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines();
        } catch (IOException _) {
            return Stream.empty(); // not Linux, or a file of the other version
        }
    }

    /** Returns the limit in words, such as "0.3 processors". */
    @Override
    public String toString() {
        return new BigDecimal(processors, new MathContext(3)).stripTrailingZeros().toPlainString()
                + (processors == 1 ? " processor" : " processors");
    }
}
