package gcounter.lab.experiment;

import gcounter.lab.program.ProgramFiles;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The programs of an experiment as they were at its start: a hash of each of their files. Immutable. */
public final class Fingerprint {
    private final Map<Path, String> hashes = new TreeMap<>();

    public Fingerprint(Collection<Path> programs) {
        for (Path program : programs) {
            ProgramFiles.of(program).files().forEach(file -> hashes.computeIfAbsent(file, Fingerprint::hash));
        }
    }

    private static String hash(Path file) {
        return ProgramFiles.hash(List.of(file));
    }

    /**
     * Call it before a round is stored, so that no result pools two programs.
     *
     * @param advice a sentence on how to go on
     * @throws ExperimentException if a file has changed
     */
    public void requireUnchanged(String advice) throws ExperimentException {
        for (Map.Entry<Path, String> file : hashes.entrySet()) {
            if (!file.getValue().equals(hash(file.getKey()))) {
                throw new ExperimentException(file.getKey() + " has changed during the run, so further rounds would"
                        + " measure another program. " + advice + " If the node itself writes that file, end its name"
                        + " with .log.");
            }
        }
    }
}
