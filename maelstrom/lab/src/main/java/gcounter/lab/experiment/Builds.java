package gcounter.lab.experiment;

import gcounter.lab.program.JvmOptions;
import gcounter.lab.program.Revision;
import gcounter.lab.run.Provenance;
import gcounter.services.flags.OptionRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Builds the revisions that an experiment compares, each once, by means of {@link Revision}. The working tree then gets
 * a build of its own too, so that all variants start alike and no later build changes one of them. Main thread.
 */
public final class Builds {
    private final boolean isNeeded;
    private final Map<String, String> commits;
    private final Consumer<String> console;
    private final Map<List<String>, Path> programs = new HashMap<>();

    /**
     * @param commits what the revisions of a resumed run stand for
     * @param console takes a line for each build
     * @throws OptionRules.InvalidOptionException if revisions would run with an AOT cache
     */
    public Builds(List<Variant> variants, Map<String, String> commits, Consumer<String> console) {
        this.isNeeded = variants.stream().anyMatch(variant -> !variant.revision().isEmpty());
        this.commits = commits;
        this.console = console;
        boolean hasCache =
                variants.stream().anyMatch(one -> JvmOptions.have("AOTCache", JvmOptions.ofANode(one.options())));
        OptionRules.require(!(isNeeded && hasCache), "-XX:AOTCache does not work with --rev, because each revision "
                + "would run the cache's classes: leave it out, also in COUNTER_JAVA_OPTS and Java's own variables");
    }

    /** Returns a variant's copy of a launcher; empty if the experiment compares no revisions. */
    public Optional<Path> program(Path launcher, Variant variant)
            throws IOException, InterruptedException, Revision.BuildException {
        String revision = revision(variant);
        List<String> key = List.of(launcher.toString(), revision);
        if (isNeeded && !programs.containsKey(key)) {
            programs.put(key, Revision.containing(launcher, console).program(launcher, revision));
        }
        return Optional.ofNullable(programs.get(key));
    }

    /** Returns what a variant of a launcher is, with the files in which it differs from its reference. */
    public Provenance provenance(Path launcher, Variant variant, Variant reference)
            throws IOException, InterruptedException, Revision.BuildException {
        String commit = Revision.commitOf(program(launcher, variant).orElse(launcher));
        List<String> changedFiles = revision(variant).equals(revision(reference)) ? List.of()
                : Revision.containing(launcher, console).changedFiles(launcher, revision(reference), revision(variant));
        return new Provenance("", variant.revision(), commit, variant.jdk(), variant.options(), changedFiles);
    }

    private String revision(Variant variant) {
        String name = variant.revision().isEmpty() ? Revision.WORKING_TREE : variant.revision();
        return name.equals(Revision.WORKING_TREE) ? name : commits.getOrDefault(name, name);
    }
}
