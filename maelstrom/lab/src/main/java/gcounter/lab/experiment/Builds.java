package gcounter.lab.experiment;

import gcounter.lab.program.Revision;
import gcounter.lab.run.Provenance;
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
    private final Consumer<String> console;
    private final Map<List<String>, Path> programs = new HashMap<>();

    /** @param console takes a line for each build */
    public Builds(List<Variant> variants, Consumer<String> console) {
        this.isNeeded = variants.stream().anyMatch(variant -> !variant.revision().isEmpty());
        this.console = console;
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

    private static String revision(Variant variant) {
        return variant.revision().isEmpty() ? Revision.WORKING_TREE : variant.revision();
    }
}
