package gcounter.maelstrom.run;

import gcounter.lab.profile.ScratchDirectory;
import gcounter.lab.program.LogFilter;
import gcounter.lab.program.NodeBuild;
import gcounter.services.flags.OptionRules;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs tests under Jepsen's Maelstrom, one at a time, and leaves none of their processes behind. */
public final class JepsenProcess {
    /** How often the processes of a test are listed. They can't be found once Maelstrom has exited. */
    private static final long LIST_MILLIS = 500;
    /** Hides a variable of the nodes from Maelstrom. */
    private static final String PREFIX = "GCOUNTER_NODE_";
    /** Jepsen prints this before the exception that has ended a test. */
    private static final String BEFORE_EXCEPTION = "Jepsen broke. Here's why:";
    private static final Pattern CRASH = Pattern.compile("Node \\S+ crashed with exit status \\d+\\.");

    /** Maelstrom, and then all that it has started. */
    private final Set<ProcessHandle> processes = new LinkedHashSet<>();
    private boolean closed;

    /**
     * Runs a test. Maelstrom writes its logs unmasked, so it runs in a temporary directory that only this user can
     * read. Then even {@code kill -9} leaves no secret in the test's directory.
     *
     * @param launcher  that of Maelstrom
     * @param directory gets the test's files when it has ended
     * @param output    the name of the file for its stdout and stderr
     * @return Maelstrom's exit status
     * @throws InterruptedException when it was closed
     */
    public int run(Path launcher, TestOptions options, Path directory, String output)
            throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.create()) {
            Process maelstrom = start(command(launcher, options, directory).directory(scratch.path().toFile())
                    .redirectInput(new File("/dev/null")).redirectErrorStream(true)
                    .redirectOutput(scratch.path().resolve(output).toFile()));
            try {
                while (!maelstrom.waitFor(LIST_MILLIS, TimeUnit.MILLISECONDS)) {
                    note(maelstrom.toHandle());
                }
            } finally {
                kill();
                copyMasked(scratch.path(), directory, output);
            }
            requireOpen();
            return maelstrom.exitValue();
        }
    }

    private static ProcessBuilder command(Path launcher, TestOptions options, Path directory) throws IOException {
        TestOptions.Nodes nodes = options.nodes();
        Map<String, String> variables = new HashMap<>(nodes.jvm().environment(nodes.bin()));
        variables.entrySet().removeAll(System.getenv().entrySet());
        List<String> node = new ArrayList<>();
        if (!variables.isEmpty()) {
            node.add(writeWrapper(variables.keySet(), directory).toString());
        }
        node.add(nodes.bin().toString());
        node.addAll(nodes.arguments());

        List<String> words = new ArrayList<>(List.of(launcher.toString(), "test", "--bin", node.getFirst()));
        words.addAll(flags(options));
        words.add("--");
        words.addAll(node.subList(1, node.size()));
        ProcessBuilder command = new ProcessBuilder(words);
        command.environment().putAll(NodeBuild.skippedChecks(nodes.bin(), nodes.arguments()));
        variables.forEach((name, value) -> command.environment().put(PREFIX + name, value));
        return command;
    }

    /** Writes a script that gives a node its variables. It has only their names, because a value may be secret. */
    private static Path writeWrapper(Set<String> variables, Path directory) throws IOException {
        String exports = variables.stream().map(name -> "export " + name + "=\"$" + PREFIX + name + "\"\n")
                .collect(Collectors.joining());
        Path script = Files.writeString(directory.resolve("node.sh"), "#!/bin/sh\n" + exports + "exec \"$@\"\n");
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x")).toAbsolutePath();
    }

    private static List<String> flags(TestOptions options) {
        TestOptions.Load load = options.load();
        TestOptions.Network network = options.network();
        List<String> flags = new ArrayList<>(List.of(
                "--workload", TestOptions.WORKLOAD,
                "--node-count", Integer.toString(options.nodes().names().size()),
                "--rate", OptionRules.plain(load.rate()),
                "--concurrency", Integer.toString(load.concurrency()),
                "--time-limit", Long.toString(load.timeLimit()),
                "--latency", Long.toString(network.latency().mean()),
                "--latency-dist", network.latency().shape().name(),
                "--nemesis-interval", OptionRules.plain(network.nemesisInterval())));
        network.nemesis().forEach(fault -> flags.addAll(List.of("--nemesis", fault.toString())));
        if (options.demands().availability() != null) {
            flags.addAll(List.of("--availability", options.demands().availability().toString()));
        }
        TestOptions.Output output = options.output();
        flags.addAll(output.logStderr() ? List.of("--log-stderr") : List.of());
        flags.addAll(output.logNetSend() ? List.of("--log-net-send") : List.of());
        flags.addAll(output.logNetRecv() ? List.of("--log-net-recv") : List.of());
        return flags;
    }

    private synchronized Process start(ProcessBuilder command) throws IOException, InterruptedException {
        requireOpen();
        Process maelstrom = command.start();
        processes.add(maelstrom.toHandle());
        return maelstrom;
    }

    private synchronized void note(ProcessHandle parent) {
        parent.descendants().forEach(processes::add);
    }

    private synchronized void kill() {
        processes.stream().filter(ProcessHandle::isAlive).toList().forEach(this::note);
        processes.forEach(ProcessHandle::destroyForcibly);
        processes.clear();
    }

    private static void copyMasked(Path from, Path to, String output) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file));
                boolean isLog = file.endsWith(output) || file.toString().endsWith(".log");
                if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                    Files.createDirectories(copy);
                } else if (isLog && LogFilter.INHERITED.isNeeded()) {
                    try (OutputStream masked = LogFilter.INHERITED.before(Files.newOutputStream(copy))) {
                        Files.copy(file, masked);
                    }
                } else {
                    Files.copy(file, copy, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    /** Returns a sentence if the crash of a node has ended a test. */
    public static Optional<String> crash(Path output) throws IOException {
        return exception(output).map(CRASH::matcher).filter(Matcher::find).map(Matcher::group);
    }

    /** Returns the reason why a test could not run: the start of Maelstrom's exception, or else its last line. */
    public static String failure(Path output) throws IOException {
        return exception(output).orElse(TestProcess.lastLine(output));
    }

    private static Optional<String> exception(Path output) throws IOException {
        return Files.readAllLines(output).stream().dropWhile(line -> !line.endsWith(BEFORE_EXCEPTION)).skip(1)
                .findFirst();
    }

    private synchronized void requireOpen() throws InterruptedException {
        if (closed) {
            throw new InterruptedException();
        }
    }

    /** Kills the running test and its nodes, and prevents further tests. For any thread. */
    public synchronized void close() {
        closed = true;
        kill();
    }
}
