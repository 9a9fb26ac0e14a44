package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads quotas from files that are laid out like those of Linux. */
class CpuQuotaTest {
    @TempDir
    private Path directory;

    private void write(String file, String... lines) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), String.join("\n", lines) + "\n");
    }

    private String mount(String group, String point, String type, String options) {
        return "37 36 0:33 " + group + " " + directory.resolve(point) + " rw shared:9 - " + type + " none " + options;
    }

    @Test
    void readsVersion2InAContainer() throws IOException {
        write("mountinfo", mount("/", "disk", "ext4", "rw"), mount("/", "v2", "cgroup2", "rw"));
        write("cgroup", "0::/");
        write("v2/cpu.max", "30000 100000");
        write("v2/cpu.stat", "usage_usec 2500000", "nr_throttled 7", "throttled_usec 500000");

        CpuQuota quota = CpuQuota.of(directory).orElseThrow();
        assertThat(quota).hasToString("0.3 processors");
        assertThat(quota.usedSeconds()).isEqualTo(2.5);
        assertThat(quota.throttledSeconds()).isEqualTo(0.5);
    }

    @Test
    void readsVersion1InAContainerThatMountsOnlyItsOwnGroup() throws IOException {
        write("mountinfo", mount("/", "set", "cgroup", "rw,cpuset"),
                mount("/docker/1f", "v1", "cgroup", "rw,cpu,cpuacct"));
        write("cgroup", "3:cpuset:/", "2:cpu,cpuacct:/docker/1f", "0::/");
        write("v1/cpu.cfs_quota_us", "75000");
        write("v1/cpu.cfs_period_us", "50000");
        write("v1/cpu.stat", "nr_throttled 7", "throttled_time 500000000");
        write("v1/cpuacct.usage", "2500000000");

        CpuQuota quota = CpuQuota.of(directory).orElseThrow();
        assertThat(quota).hasToString("1.5 processors");
        assertThat(quota.usedSeconds()).isEqualTo(2.5);
        assertThat(quota.throttledSeconds()).isEqualTo(0.5);
    }

    @Test
    void takesTheLowestQuotaAmongTheAncestors() throws IOException {
        write("mountinfo", mount("/", "v2", "cgroup2", "rw"));
        write("cgroup", "0::/pod/container/job");
        write("v2/pod/cpu.max", "100000 100000");
        write("v2/pod/container/cpu.max", "200000 100000");
        write("v2/pod/container/job/cpu.max", "max 100000");
        write("v2/neighbour/cpu.max", "1000 100000");

        assertThat(CpuQuota.of(directory)).contains(new CpuQuota(1, directory.resolve("v2/pod")));
    }

    @Test
    void findsNoneWithoutCgroupsOrWithoutALimit() throws IOException {
        assertThat(CpuQuota.of(directory)).isEmpty();

        write("mountinfo", mount("/", "v1", "cgroup", "rw,cpu"), mount("/", "v2", "cgroup2", "rw"));
        write("cgroup", "1:cpu:/", "0::/");
        write("v1/cpu.cfs_quota_us", "-1");
        write("v1/cpu.cfs_period_us", "100000");
        assertThat(CpuQuota.of(directory)).isEmpty();
    }
}
