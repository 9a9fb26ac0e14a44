package gcounter.bench.tool.runner;

import gcounter.lab.profile.FlightRecording;
import gcounter.lab.run.ExperimentException;
import gcounter.services.flags.OptionRules.InvalidOptionException;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.openjdk.jmh.profile.ProfilerException;
import org.openjdk.jmh.profile.ProfilerFactory;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.options.ProfilerConfig;

/**
 * The profilers of JMH's option {@code -prof}. Their output goes to a directory for each fork. Main thread.
 *
 * @param directory the parent of those directories
 */
record JmhProfilers(List<ProfilerConfig> asked, Path directory) {
    static final String DIRECTORY = "profiles";

    /** Every fork has this one, for the bytes that an operation allocates. */
    static final String GC = "gc";
    private static final String JFR = "jfr";
    /** These write files, by default to the current directory. */
    private static final Set<String> WRITERS = Set.of(JFR, "async");

    /** Fails with the reason if a profiler can't start. JMH would write the reason only to its log. */
    static void check(List<ProfilerConfig> asked) throws ExperimentException {
        for (ProfilerConfig profiler : asked) {
            try {
                ProfilerFactory.getProfilerOrException(profiler);
            } catch (ProfilerException e) {
                String start = "-prof " + profiler.getKlass() + " can't start: ";
                String advice = "\nFor a flame graph, use --profile cpu, which needs nothing installed.";
                if (e.getCause() instanceof ClassNotFoundException) {
                    throw new InvalidOptionException(start + "there is no such profiler; "
                            + Launcher.BENCH.command("run", "-lprof") + " lists them." + advice);
                }
                throw new ExperimentException(start + e.getMessage().strip() + advice);
            }
        }
    }

    /** Returns the profilers for a fork. */
    List<ProfilerConfig> of(String fork) {
        List<ProfilerConfig> profilers = new ArrayList<>(asked);
        profilers.replaceAll(one -> !WRITERS.contains(one.getKlass()) || one.getOpts().contains("dir=") ? one
                : new ProfilerConfig(one.getKlass(), "dir=" + directory.resolve(fork).toAbsolutePath()
                        + (one.getOpts().isEmpty() ? "" : ";" + one.getOpts())));
        profilers.replaceAll(one -> one.getKlass().equals(JFR) ? withoutSecrets(one) : one);
        if (asked.stream().noneMatch(one -> one.getKlass().equals(GC))) {
            profilers.add(new ProfilerConfig(GC));
        }
        return profilers;
    }

    /** JMH passes the name of the configuration on to {@code JFR.start}, which takes single settings after it. */
    private static ProfilerConfig withoutSecrets(ProfilerConfig jfr) {
        String options = jfr.getOpts().contains("configName=") ? jfr.getOpts() : jfr.getOpts() + ";configName=profile";
        String settings = String.join(" ", FlightRecording.WITHOUT_SECRETS);
        return new ProfilerConfig(JFR, options.replaceFirst("configName=[^;]*", "$0 " + settings));
    }

    /** Stores the text that the profilers printed for a fork. */
    void keep(String fork, RunResult result) throws IOException {
        if (!asked.isEmpty()) {
            Files.writeString(Files.createDirectories(directory.resolve(fork)).resolve("output.txt"),
                    result.getSecondaryResults().keySet().stream()
                            .map(name -> name + ":\n" + result.getSecondaryResults().get(name).extendedInfo() + "\n")
                            .collect(Collectors.joining()));
        }
    }

    /** Tells the user where the output is. */
    void announce(List<Trial> trials, PrintStream err) {
        if (!asked.isEmpty()) {
            err.println("The output of -prof is in " + directory + (trials.stream().noneMatch(Trial::isWholeNode)
                    ? "" : ". It shows the driver; --profile cpu shows the nodes."));
        }
    }
}
