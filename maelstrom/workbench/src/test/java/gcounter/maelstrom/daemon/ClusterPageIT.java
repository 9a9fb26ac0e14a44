package gcounter.maelstrom.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.daemon.cli.Counterd;
import gcounter.maelstrom.cli.Main;
import gcounter.services.Fixtures;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the commands of {@code cluster.md} as they stand, kills each member of etcd in turn, and takes a backup. The
 * machines are three addresses on loopback, {@code sudo} does nothing, and the launchers run this build's classes.
 */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@Thorough
class ClusterPageIT {
    private static final Path PAGE = Path.of("../daemon/doc/cluster.md");
    private static final Path BACKUP_PAGE = PAGE.resolveSibling("operating.md");
    private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);
    private static final int MACHINES = 3;
    /** How long the page's check runs, with the time that it allows for recovery. */
    private static final Duration CHECK_TIME = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    /** The page's ports are fixed, so each run takes addresses of its own. */
    private final String network = "127.77." + ThreadLocalRandom.current().nextInt(1, 255) + '.';
    private final List<Process> shells = new ArrayList<>();
    private String addresses;

    @AfterEach
    void stop() {
        for (Process shell : shells) {
            List<ProcessHandle> children = shell.descendants().toList();
            children.forEach(ProcessHandle::destroyForcibly);
            children.forEach(child -> assertThat(child.onExit()).succeedsWithin(Await.DEADLINE));
            shell.destroyForcibly();
        }
    }

    @Test
    void survivesTheLossOfEachMemberOfEtcd() throws Exception {
        Fixtures.require("etcd", "etcd-server");
        Fixtures.require("etcdctl", "etcd-client");
        Fixtures.require("openssl", "openssl");
        Fixtures.require("curl", "curl");
        List<String> blocks = BLOCK.matcher(Files.readString(PAGE)).results().map(block -> block.group(1)).toList();
        assertThat(blocks).as("addresses, certificates, start and check").hasSize(4);
        addresses = blocks.get(0).replace("10.0.0.", network);
        String start = blocks.get(2);
        String startEtcd = start.substring(0, start.indexOf("maelstrom/counterd"));
        writeLauncher("counterd", Counterd.class);
        writeLauncher("maelstrom", Main.class);

        assertThat(Await.exit(shell(0, blocks.get(1)))).as(this::output).isZero();
        for (int machine = 0; machine < MACHINES; machine++) {
            shell(machine, start + "wait");
        }
        List<Process> machines = List.copyOf(shells.subList(1, shells.size()));
        awaitAdds();
        Process check = shell(0, blocks.get(3));
        for (int machine = 0; machine < MACHINES; machine++) {
            killEtcd(machines.get(machine));
            awaitAdds();
            shell(machine, startEtcd + "wait");
            await(machine, "https://$HERE:2379/health");
        }
        assertThat(Await.exit(check, CHECK_TIME)).as(this::output).isZero();

        String backup = BLOCK.matcher(Files.readString(BACKUP_PAGE)).results().findFirst().orElseThrow().group(1);
        assertThat(Await.exit(shell(0, backup))).as(this::output).isZero();
        assertThat(directory.resolve("counter.db")).isNotEmptyFile();
    }

    private void writeLauncher(String name, Class<?> main) throws IOException {
        Path launcher = Files.createDirectories(directory.resolve("maelstrom")).resolve(name);
        Files.writeString(launcher, "#!/bin/sh\nexec \"$JAVA\" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx256m "
                + main.getName() + " \"$@\"\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
    }

    private Process shell(int machine, String commands) throws IOException {
        String firstLine = "ME=n" + machine + " HERE=" + network + (machine + 1);
        String own = addresses.replaceFirst(".*", firstLine);
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", "sudo() { :; }\n" + own + commands)
                .directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("output").toFile()));
        builder.environment().put("JAVA", Path.of(System.getProperty("java.home"), "bin", "java").toString());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy"));
        Process shell = builder.start();
        shells.add(shell);
        return shell;
    }

    private static void killEtcd(Process machine) {
        ProcessHandle etcd = machine.children().filter(child -> child.info().command().orElse("").endsWith("etcd"))
                .findFirst().orElseThrow();
        etcd.destroyForcibly();
        assertThat(etcd.onExit()).succeedsWithin(Await.DEADLINE);
    }

    /** Waits until each node has committed an add. It adds 0, so that the check's sum stays exact. */
    private void awaitAdds() throws IOException, InterruptedException {
        for (int machine = 0; machine < MACHINES; machine++) {
            await(machine, "https://$HERE:8080/v1/counter/add -H Content-Type:application/json -d '{\"delta\":0}'"
                    + " -H Idempotency-Key:k" + shells.size());
        }
    }

    private void await(int machine, String request) throws IOException, InterruptedException {
        Process curl = shell(machine, "until curl -sf --cacert ca.pem --cert client.pem --key client.key " + request
                + "; do sleep 0.5; done");
        Await.until("n" + machine + " to answer " + request, () -> !curl.isAlive(), this::output);
    }

    private String output() {
        try {
            return Files.readString(directory.resolve("output"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
