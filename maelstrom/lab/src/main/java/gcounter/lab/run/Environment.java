package gcounter.lab.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import gcounter.lab.document.text.ShortList;
import gcounter.lab.program.Conditions;
import gcounter.services.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;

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
 * @param jmh         JMH's version; empty for a sweep
 * @param arguments   the arguments that resume the run; empty if it can't be resumed
 * @param variants    what each variant is, by its name
 * @param files       the {@code Fingerprint} of its programs; empty up to 2.0.0, and if it can't be resumed
 * @param excused     the files that changed between rounds, which {@code --same-program} has pooled
 * @param alternating the benchmarks whose forks alternate with each iteration; null for a sweep, and before 1.9.0
 * @param variables   those of the first rounds; null if they are unknown, as before 1.14.0
 * @param resumedWith the variables of later rounds, if 1.14.0 has resumed the run with others
 */
public record Environment(String command, String commit, String date, long seconds, String machine,
        List<String> flags, String jmh, double loadBefore, double loadAfter, double othersShare, double stealShare,
        double throttledSeconds, List<String> arguments, Map<String, Provenance> variants,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> files,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> excused,
        @JsonInclude(JsonInclude.Include.NON_NULL) List<String> alternating,
        @JsonInclude(JsonInclude.Include.NON_NULL) InheritedVariables variables,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<InheritedVariables> resumedWith) {
    private static final double BUSY_LOAD = 1;
    /** A machine is busy if the run has lost more than this share of it. */
    private static final double BUSY_SHARE = 0.05;
    private static final int PERCENT = 100;

    /** Fills in the fields that a file of another release may lack. */
    public Environment {
        command = command == null ? "an unknown command" : command;
        commit = commit == null ? "unknown" : commit;
        date = date == null ? "an unknown date" : date;
        machine = machine == null ? "an unknown machine" : machine;
        flags = flags == null ? List.of() : flags;
        jmh = jmh == null ? "" : jmh;
        arguments = arguments == null ? List.of() : arguments;
        variants = variants == null ? Map.of() : variants;
        files = Objects.requireNonNullElse(files, Map.of());
        excused = Objects.requireNonNullElse(excused, List.of());
        resumedWith = Objects.requireNonNullElse(resumedWith, List.of());
    }

    public Environment withAlternating(List<String> benchmarks) {
        return new Environment(command, commit, date, seconds, machine, flags, jmh, loadBefore, loadAfter, othersShare,
                stealShare, throttledSeconds, arguments, variants, files, excused, benchmarks, variables, resumedWith);
    }

    public Environment withPrograms(Map<String, String> hashes, List<String> changed) {
        return new Environment(command, commit, date, seconds, machine, flags, jmh, loadBefore, loadAfter, othersShare,
                stealShare, throttledSeconds, arguments, variants, hashes, changed, alternating, variables,
                resumedWith);
    }

    /** Returns a sentence if its rounds may have measured different programs. */
    public Optional<String> mixedPrograms() {
        return excused.isEmpty() ? Optional.empty() : Optional.of("The rounds may differ in " + ShortList.of(excused)
                + ". They were pooled because of --same-program.");
    }

    /** Returns whether the forks of a benchmark alternated. */
    public boolean alternates(String benchmark) {
        return alternating != null && alternating.contains(benchmark);
    }

    /** Returns the path of the record that belongs to a file of results. */
    public static Path beside(Path results) {
        String stem = results.getFileName().toString().replaceFirst("\\.json$", "");
        return results.resolveSibling(stem + ".environment.json");
    }

    /** Returns null if the file is missing or unreadable. */
    public static Environment read(Path file) {
        try {
            return Json.MAPPER.readValue(file, Environment.class);
        } catch (JacksonException _) {
            return null;
        }
    }

    public void write(Path file) throws IOException {
        AtomicFile.write(file, Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(this));
    }

    /** Returns the date without the time. */
    public String day() {
        return date.replaceFirst("T.*", "");
    }

    /** Returns the facts, as lines for a report. */
    public List<String> description() {
        List<String> lines = new ArrayList<>(List.of("Machine: " + machine));
        if (!flags.isEmpty()) {
            lines.add("Flags: " + String.join(" ", flags));
        }
        String duration = seconds < 120 ? seconds + " s" : Math.round(seconds / 60.0) + " min";
        lines.add("Run: " + command + ", " + date + ", commit " + commit + ", " + duration
                + (jmh.isEmpty() ? "" : ", JMH " + jmh));
        if (alternating != null && !alternating.isEmpty()) {
            lines.add("Forks alternate with each iteration in: " + String.join(", ", alternating));
        }
        lines.add("Load average: " + loadBefore + " before, " + loadAfter + " after." + (othersShare < 0 ? ""
                : " During the run, other programs used " + percent(othersShare) + " of the machine."));
        return lines;
    }

    /** Returns a line for each variant that says what it is. */
    public List<String> variantDescriptions() {
        return variants.entrySet().stream().filter(variant -> variant.getValue() != null)
                .map(variant -> variant.getValue().describe(variant.getKey())).toList();
    }

    /** A sentence for each sign that the machine was busy. */
    public List<String> disturbances() {
        List<String> reasons = new ArrayList<>(disturbancesByOthers(othersShare));
        if (othersShare < 0 && loadBefore > BUSY_LOAD) {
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

    /** Returns one sentence if other programs have used enough of the machine to matter, and otherwise none. */
    public static List<String> disturbancesByOthers(double share) {
        return share > BUSY_SHARE ? List.of(percent(share) + " of the machine was used by other programs.") : List.of();
    }

    /** Returns the conditions that apply to all measurements of the run. */
    public Conditions conditions() {
        String options = flags.isEmpty() ? "none" : String.join(" ", flags);
        return new Conditions(Map.of("machine", machine, "JVM options", options, "commit", commit));
    }

    /** Returns a sentence for each set of other variables with which the run was resumed. */
    public List<String> mixedVariables() {
        return resumedWith.stream()
                .flatMap(later -> variables.contrast("the first rounds", later, "later ones").stream()).toList();
    }

    private static String percent(double share) {
        return Math.round(share * PERCENT) + " %";
    }
}
