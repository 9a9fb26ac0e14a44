package gcounter.bench.jmh.results;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * The record of a run's machine, time and command. Shares are from 0 to 1, of all cores over the whole run, or -1 if
 * the system does not report them.
 *
 * @param command     the command line, for people
 * @param commit      followed by + if there were uncommitted changes
 * @param date        in UTC
 * @param machine     processors, system and JDK, in a line
 * @param flags       of the JVMs that measured
 * @param loadBefore  the load average of the last minute
 * @param othersShare the share that other programs used
 * @param stealShare  the share that the hypervisor gave to other guests
 * @param throttledSeconds for how long a quota stopped this run
 * @param arguments   the arguments of {@code bench} that repeat the run; empty if it can't be repeated
 * @param sources     a hash of the uncommitted changes and of the revisions that were compared; empty if unknown
 */
public record Environment(String command, String commit, String date, long seconds, String machine,
        List<String> flags, String jmh, double loadBefore, double loadAfter, double othersShare, double stealShare,
        double throttledSeconds, List<String> arguments, String sources) {
    private static final double BUSY_LOAD = 1;
    /** A machine is busy if the run has lost more than this share of it. */
    private static final double BUSY_SHARE = 0.05;
    private static final int PERCENT = 100;
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** Fills in the fields that a file of another release may lack. */
    public Environment {
        command = command == null ? "an unknown command" : command;
        commit = commit == null ? "unknown" : commit;
        date = date == null ? "an unknown date" : date;
        machine = machine == null ? "an unknown machine" : machine;
        flags = flags == null ? List.of() : flags;
        arguments = arguments == null ? List.of() : arguments;
        sources = Objects.requireNonNullElse(sources, "");
    }

    /** Null if the file is missing or unreadable. */
    public static Environment read(Path file) {
        try {
            return JSON.readValue(file.toFile(), Environment.class);
        } catch (IOException e) {
            return null;
        }
    }

    public void write(Path file) throws IOException {
        AtomicFile.write(file, JSON.writeValueAsString(this));
    }

    /** The facts, as lines for a report. */
    public List<String> description() {
        return List.of("Machine: " + machine, "Flags: " + (flags.isEmpty() ? "none" : String.join(" ", flags)),
                "Run: " + command + ", " + date + ", commit " + commit + ", "
                        + (seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min") + ", JMH " + jmh,
                "Load average: " + loadBefore + " before, " + loadAfter + " after." + (othersShare < 0 ? ""
                        : " During the run, other programs used " + percent(othersShare) + " of the machine."));
    }

    /** A sentence for each sign that the machine was busy. */
    public List<String> disturbances() {
        List<String> reasons = new ArrayList<>();
        if (othersShare > BUSY_SHARE) {
            reasons.add(percent(othersShare) + " of the machine was used by other programs.");
        } else if (othersShare < 0 && loadBefore > BUSY_LOAD) {
            reasons.add(String.format(Locale.ROOT, "The load average was %.2f before the run began.", loadBefore));
        }
        if (stealShare > BUSY_SHARE) {
            reasons.add(percent(stealShare) + " of the machine was given to other virtual machines.");
        }
        if (throttledSeconds > BUSY_SHARE * seconds) {
            reasons.add(String.format(Locale.ROOT,
                    "A quota of CPU time stopped the run for %.1f s.", throttledSeconds));
        }
        return reasons;
    }

    /** A sentence for each difference in machine, options or commit. */
    List<String> differencesFrom(Environment other) {
        List<String> differences = new ArrayList<>();
        difference("machine", other.machine, machine, differences);
        difference("JVM options", String.join(" ", other.flags), String.join(" ", flags), differences);
        difference("commit", other.commit, commit, differences);
        return differences;
    }

    /** A sentence for each reason why the rounds of an earlier start can't be pooled with new ones. */
    public List<String> changesSince(Environment earlier) {
        List<String> changes = new ArrayList<>();
        difference("machine", earlier.machine, machine, changes);
        // The mark for uncommitted changes also appears when only a page has changed.
        difference("commit", earlier.commit.replace("+", ""), commit.replace("+", ""), changes);
        if (changes.isEmpty() && !earlier.sources.isEmpty() && !earlier.sources.equals(sources)) {
            changes.add("The working tree or a revision of --rev has changed.");
        }
        return changes;
    }

    private static void difference(String what, String before, String now, List<String> differences) {
        if (!before.equals(now)) {
            differences.add("Different " + what + ": " + before + ", then " + now + ".");
        }
    }

    private static String percent(double share) {
        return Math.round(share * PERCENT) + " %";
    }
}
