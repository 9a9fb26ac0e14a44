package gcounter.lab.experiment;

import gcounter.lab.document.text.ShortList;
import gcounter.lab.program.ProgramFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The programs that a variant and its reference run in one case. Immutable.
 *
 * @param sides        names both, as in "now and before"
 * @param changedFiles the files in which their revisions differ. Without any, the user has named one revision twice
 */
public record RevisionPair(String sides, Path variant, Path reference, List<String> changedFiles) {
    /** Returns a refusal if the revisions of a pair differ in their files, but not in their program. */
    public static Optional<String> unseenEdits(List<RevisionPair> pairs) {
        return pairs.stream().distinct().filter(pair -> !pair.changedFiles.isEmpty() && pair.isOneProgram())
                .findFirst().map(RevisionPair::refusal);
    }

    private boolean isOneProgram() {
        return ProgramFiles.of(variant).hash().equals(ProgramFiles.of(reference).hash());
    }

    private String refusal() {
        return "--rev would compare a program with itself: " + sides + " have the same " + variant.getFileName()
                + ", and differ only in " + ShortList.of(changedFiles) + ". Leave that program out, or choose another"
                + " revision. For a control, name one twice, as in --rev before=HEAD --rev now=HEAD";
    }
}
