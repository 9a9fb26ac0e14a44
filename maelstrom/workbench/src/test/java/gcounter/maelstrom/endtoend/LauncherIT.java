package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Programs;
import gcounter.testkit.Signals;
import gcounter.testkit.Thorough;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the workbench's launcher, and how the workbench reacts to signals. */
@Execution(ExecutionMode.CONCURRENT)
class LauncherIT {
    private static final int SIGINT = 2;
    private static final Path LAUNCHERS = Path.of("..").toAbsolutePath();

    @TempDir
    private Path directory;

    private static ProcessBuilder launch(Path directory, Path launcher, String... args) {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(args));
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile())
                .redirectErrorStream(true).redirectInput(new File("/dev/null"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("XDG_CACHE_HOME", directory.resolve("cache").toString());
        return builder;
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** A checkout with just what the launchers need, in a directory whose name has a space. */
    private Path checkout() throws IOException {
        Path root = directory.resolve("a checkout");
        for (String name : List.of(".mvn", "maelstrom/workbench/target", "maelstrom/daemon/target", "counter-bench")) {
            Files.createDirectories(root.resolve(name));
        }
        copy("maelstrom", root);
        copy("launcher.sh", root);
        copy("workbench/target/maelstrom-app.jar", root);
        return root;
    }

    private static void copy(String file, Path root) throws IOException {
        Programs.copy(LAUNCHERS.resolve(file), root.resolve("maelstrom").resolve(file));
    }

    @Test
    @Thorough
    void runsFromAnywhereThroughLinksAndWithSpaces() throws Exception {
        Path root = checkout();
        Files.createDirectories(directory.resolve("some where"));
        Path relative = Files.createSymbolicLink(directory.resolve("some where/one"),
                Path.of("../a checkout/maelstrom/maelstrom"));
        Path second = Files.createSymbolicLink(directory.resolve("two"), relative);
        for (Path launcher : new Path[] {root.resolve("maelstrom/maelstrom"), relative, second}) {
            Process process = launch(directory, launcher, "--version").start();
            assertThat(output(process)).startsWith("maelstrom ").hasLineCount(1);
            assertThat(Await.exit(process)).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"maelstrom, .", "maelstrom, a checkout", "bin, .", "bin, a checkout", "bin, a checkout/bin"})
    void anOfferedCommandWorksWhenPasted(String launchers, String workingDirectory) throws Exception {
        Path root = checkout();
        if (launchers.equals("bin")) {
            rearrangeAsPackage(root);
        }
        Path place = directory.resolve(workingDirectory);
        String error = output(launch(place, root.resolve(launchers + "/maelstrom"), "lamport", "--never").start());
        String offered = error.replaceFirst("(?s).*Try: ", "");

        Process pasted = launch(place, Path.of("sh"), "-c", offered).start();

        assertThat(output(pasted)).as(offered).startsWith("Usage: maelstrom lamport");
        assertThat(offered.startsWith(launchers)).as("%s is relative", offered).isEqualTo(place.equals(root));
    }

    private static void rearrangeAsPackage(Path checkout) throws IOException {
        Files.move(checkout.resolve("maelstrom/workbench/target"), checkout.resolve("lib"));
        Files.move(checkout.resolve("maelstrom"), checkout.resolve("bin"));
    }

    @ParameterizedTest
    @CsvSource({"maelstrom, MAELSTROM_JAVA_OPTS", "counterd, COUNTERD_JAVA_OPTS"})
    void passesOptionsToTheJvm(String launcher, String variable) throws Exception {
        Path root = checkout();
        if (!launcher.equals("maelstrom")) {
            copy(launcher, root);
            copy("daemon/target/counterd-app.jar", root);
        }
        ProcessBuilder builder = launch(directory, root.resolve("maelstrom").resolve(launcher));
        builder.environment().put(variable, "-Xlog:disable -version");
        Process process = builder.start();
        assertThat(output(process)).contains(System.getProperty("java.version"));
        assertThat(Await.exit(process)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"LANG, C", "LANG, xx_XX.UTF-8", "LC_ALL, xx_XX.UTF-8", "LC_TIME, xx_XX.UTF-8", "LC_CTYPE, UTF-8"})
    void readsFileNamesAsUtf8WhereJavaWouldFallBackToAscii(String variable, String locale) throws Exception {
        Needs.linux();
        ProcessBuilder builder = launch(directory, checkout().resolve("maelstrom/maelstrom"), "--version");
        builder.environment().keySet().removeIf(name -> name.startsWith("LC_"));
        builder.environment().put("LANG", "C.UTF-8");
        builder.environment().put(variable, locale);
        builder.environment().put("MAELSTROM_JAVA_OPTS", "-XshowSettings:properties");

        assertThat(output(builder.start())).contains("sun.jnu.encoding = UTF-8");
    }

    @Test
    void saysWhatIsMissing() throws Exception {
        Path root = checkout();
        Programs.write(root.resolve(".mvn/checksum"), "exit 1\n");
        copy("../.mvn/build", root);
        ProcessBuilder builder = launch(directory, root.resolve("maelstrom/maelstrom"), "--version");
        builder.environment().put("PATH", tools());
        Process process = builder.start();
        assertThat(output(process)).contains("don't match their sources, and no mvn was found").hasLineCount(1);
        assertThat(Await.exit(process)).isEqualTo(255);

        builder.environment().remove("JAVA_HOME");
        process = builder.start();
        assertThat(output(process)).contains("no java found").hasLineCount(1);
        assertThat(Await.exit(process)).isEqualTo(255);

        builder.environment().put("JAVA_HOME", "/no/java");
        process = builder.start();
        assertThat(output(process)).contains("JAVA_HOME is /no/java").hasLineCount(1);
        assertThat(Await.exit(process)).isEqualTo(255);
    }

    @ParameterizedTest
    @CsvSource({"1.8.0_452, 255", "24.0.2, 255", "25, 0", "26-ea, 0"})
    void refusesAnOldJava(String version, int status) throws Exception {
        Path jdk = Files.createDirectories(directory.resolve("jdk/bin")).getParent();
        Programs.write(jdk.resolve("bin/java"), "#!/bin/sh\necho started\n");
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        ProcessBuilder builder = launch(directory, checkout().resolve("maelstrom/maelstrom"), "--version");
        builder.environment().put("JAVA_HOME", jdk.toString());

        Process process = builder.start();

        assertThat(output(process)).contains(status == 0 ? List.of("started") : List.of(version, "JDK 25"))
                .hasLineCount(1);
        assertThat(Await.exit(process)).isEqualTo(status);
    }

    /** The second release starts just when the first has put its copy into the cache, and has not locked it yet. */
    @Test
    @Thorough
    void aReleaseDoesNotDeleteTheCopyThatAnotherIsAboutToUse() throws Exception {
        Needs.program("flock");
        Path first = release("first");
        Path second = release("second");
        Path copied = directory.resolve("copied");
        Path tools = Files.createDirectory(directory.resolve("slow"));
        Programs.write(tools.resolve("mv"), "#!/bin/sh\n'" + Needs.program("mv") + "' \"$@\"\n: >'" + copied
                + "'\nsleep 1\n");
        ProcessBuilder slow = launch(directory, first);
        slow.environment().merge("PATH", tools.toString(), (path, before) -> before + ":" + path);

        Process earlier = slow.start();
        Await.value("the first copy", () -> Files.exists(copied), exists -> exists);
        Process later = launch(directory, second).start();

        assertThat(output(earlier)).isEqualTo("first");
        assertThat(output(later)).isEqualTo("second");
    }

    /** Returns the launcher of a package that prints the copy of its jar, which holds this text. */
    private Path release(String text) throws IOException {
        Path bin = Files.createDirectories(directory.resolve(text).resolve("bin"));
        Files.writeString(bin.resolve("app.jar"), text);
        Programs.copy(LAUNCHERS.resolve("launcher.sh"), bin.resolve("launcher.sh"));
        Programs.write(bin.resolve("app"), """
                #!/bin/sh
                set -eu
                script=$0
                . "${script%/*}/launcher.sh"
                find_jar bin/app.jar none
                copy_jar
                exec cat "$jar"
                """);
        return bin.resolve("app");
    }

    /** The baseline's library only notes what its launcher may skip, so each command ends with the first node. */
    @ParameterizedTest
    @CsvSource({"test, ''", "sweep, mutex="})
    void buildsABaselineAndLetsItSkipItsCheck(String command, String name) throws Exception {
        Path root = checkout().toRealPath();
        Path mutex = root.resolve("counter-bench/mutex-node");
        Path log = directory.resolve("calls.log");
        Programs.copy(LAUNCHERS.resolve("../counter-bench/mutex-node"), mutex);
        Files.createFile(root.resolve(".mvn/checksum"));
        Files.writeString(root.resolve(".mvn/build"), "echo \"$*\" >>'" + log + "'");
        Files.writeString(root.resolve("maelstrom/node.sh"), "echo \"$GCOUNTER_JARS_CHECKED\" >>'" + log + "'; exit 1");
        Files.writeString(directory.resolve("flags"), "--node-count 1 --rate 5 --bin '" + name + mutex + "'");

        String output = output(launch(directory, root.resolve("maelstrom/maelstrom"), command, "@flags").start());

        assertThat(Files.readAllLines(log)).as(output).startsWith("maelstrom counter-node maelstrom/workbench",
                "maelstrom counter-bench").endsWith(root.resolve("maelstrom/counter") + ":" + mutex);
    }

    /** A directory with the few tools that the launcher needs, and neither Java nor Maven. */
    private String tools() throws IOException {
        Path tools = Files.createDirectory(directory.resolve("tools"));
        for (String tool : new String[] {"dirname", "readlink", "sed", "find", "cut", "stty", "sh", "cksum"}) {
            Programs.write(tools.resolve(tool), "#!/bin/sh\nexec '" + Needs.program(tool) + "' \"$@\"\n");
        }
        return tools.toString();
    }

    @ParameterizedTest
    @CsvSource({"INT, 130", "TERM, 143"})
    @Thorough
    void aSignalEndsItAndItsNodes(String signal, int status) throws Exception {
        assumeThat(signal.equals("INT") && ignoresInterrupts())
                .as("this shell's background jobs ignore SIGINT, and so would the workbench").isFalse();
        Workbench workbench = new Workbench(directory);
        Process process = launch(directory, checkout().resolve("maelstrom/maelstrom"), "test", "--bin",
                workbench.bin.toString(),
                "--node-count", "2", "--rate", "0", "--time-limit", "60", "--", "stubborn").start();
        Await.value("two nodes", workbench::left, nodes -> nodes.size() >= 2 || !process.isAlive());
        assertThat(process.isAlive()).isTrue();
        Thread.sleep(500);
        Signals.send(signal, process);
        String output = output(process);
        assertThat(Await.exit(process)).isEqualTo(status);
        assertThat(output).contains("Interrupted: there are no results.").doesNotContain("ended with", "\tat ");
        assertThat(directory.resolve("store/latest")).doesNotExist();
        workbench.awaitNoneLeft();
    }

    /** A shell without job control makes its background jobs ignore SIGINT, and they can't undo that. */
    private static boolean ignoresInterrupts() throws IOException {
        Path status = Path.of("/proc/self/status");
        return Files.exists(status) && Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("SigIgn:"))
                .mapToLong(line -> Long.parseUnsignedLong(line.substring(7).trim(), 16))
                .anyMatch(ignored -> (ignored >> SIGINT - 1 & 1) == 1);
    }

    /** A killed workbench can't clean up. Its nodes exit because their stdin closes. */
    @Test
    @Thorough
    void notEvenAKillLeavesAStoppedNodeBehind() throws Exception {
        Needs.linux();
        Workbench workbench = new Workbench(directory);
        Process process = launch(directory, checkout().resolve("maelstrom/maelstrom"), "test", "--bin",
                workbench.bin.toString(), "--node-count", "3", "--nemesis", "pause", "--nemesis-interval", "3",
                "--", "correct").start();
        boolean stopped = Await.value("a stopped node", () -> workbench.left().stream().anyMatch(LauncherIT::isStopped),
                found -> found || !process.isAlive());
        Await.exit(process.destroyForcibly());
        assertThat(stopped).as("a node was stopped when the workbench was killed").isTrue();
        workbench.awaitNoneLeft();
    }

    private static boolean isStopped(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/stat")).contains(") T ");
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void nothingIsPrintedButWhatShouldBe() throws Exception {
        Path errors = directory.resolve("errors");
        Workbench workbench = new Workbench(directory);
        Process process = launch(directory, checkout().resolve("maelstrom/maelstrom"), "test", "--bin",
                workbench.bin.toString(),
                "--node-count", "1", "--time-limit", "1", "--recovery-time", "0", "--rate", "50", "--seed", "1", "--",
                "correct")
                .redirectErrorStream(false).redirectError(errors.toFile()).start();
        String output = output(process);
        assertThat(Await.exit(process)).isZero();
        assertThat(output).startsWith("Valid:").doesNotContainIgnoringCase("warning");
        // Where a test takes long, a line shows how far it is.
        assertThat(Files.readAllLines(errors)).allMatch(line -> line.matches(" *[0-9]+/[0-9]+ s .*"));
        assertThat(directory.resolve("store/latest/results.json")).exists();
    }
}
