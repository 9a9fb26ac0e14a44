package gcounter.maelstrom.cli;

import gcounter.lab.program.Secrets;
import gcounter.maelstrom.sweep.SweepDirectory;
import java.util.ArrayList;
import java.util.List;

/**
 * The command line of a sweep, for its report and for the commands that it offers. Immutable.
 *
 * @param with the value of {@code --with}
 * @param name the value of {@code --name}, or null
 */
record SweepArguments(List<String> typed, String with, String name) {
    /** Splits the value of {@code --with}. A password in it has no effect, so the tests get its mask. */
    static List<String> testFlags(String with) {
        return with.isBlank() ? List.of() : Secrets.maskPassword(List.of(with.strip().split("\\s+")));
    }

    /** Returns the arguments that start such a sweep. They delete nothing, and have no password. */
    List<String> starting() {
        String masked = with.contains("--password") ? String.join(" ", testFlags(with)) : with;
        List<String> words = new ArrayList<>(typed);
        words.replaceAll(word -> word.replace(with, masked));
        flagsOf(words).removeAll(List.of("--again", "--resume", "--same-program"));
        return words;
    }

    /** Returns the arguments that go on with the sweep in a directory. */
    List<String> resuming(SweepDirectory store) {
        List<String> words = starting();
        List<String> flags = flagsOf(words);
        if (name == null) {
            flags.addAll(List.of("--name", store.directory().getFileName().toString()));
        }
        flags.add("--resume");
        return words;
    }

    /** Returns a view of the words before the node's arguments. */
    private static List<String> flagsOf(List<String> words) {
        return words.subList(0, words.contains("--") ? words.indexOf("--") : words.size());
    }
}
