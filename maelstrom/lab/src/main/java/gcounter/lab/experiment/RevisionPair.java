package gcounter.lab.experiment;

import gcounter.lab.document.text.ShortList;
import gcounter.lab.program.ProgramFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The programs that a variant and its reference run in one case. Immutable.
 *
 * @param changedFiles the files in which their revisions differ. Without any, the user has named one revision twice
 */
public record RevisionPair(Path variant, Path reference, List<String> changedFiles) {
    /** Returns why an experiment can't see its edits, if revisions differ in their files, but in no program. */
    public static Optional<String> unseenEdits(List<RevisionPair> pairs) {
        List<RevisionPair> edited = pairs.stream().filter(pair -> !pair.changedFiles.isEmpty()).toList();
        if (edited.isEmpty() || !edited.stream().allMatch(RevisionPair::isOneProgram)) {
            return Optional.empty();
        }
        return Optional.of("--rev would compare a program with itself, because it does not change with these files: "
                + ShortList.of(edited.get(0).changedFiles) + ". Choose another revision. For a control, name one"
                + " twice, as in --rev before=HEAD --rev now=HEAD");
    }

    private boolean isOneProgram() {
        return ProgramFiles.of(variant).hash().equals(ProgramFiles.of(reference).hash());
    }
}
