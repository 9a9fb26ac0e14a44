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

    /** Returns the arguments as they were typed, except for a password. */
    List<String> shown() {
        if (!with.contains("--password")) {
            return typed;
        }
        String masked = String.join(" ", testFlags(with));
        return typed.stream().map(word -> word.replace(with, masked)).toList();
    }

    /** Returns the arguments that go on with the sweep in a directory. */
    List<String> resuming(SweepDirectory store) {
        List<String> words = new ArrayList<>(shown());
        List<String> flags = words.subList(0, words.contains("--") ? words.indexOf("--") : words.size());
        flags.removeAll(List.of("--again", "--resume"));
        if (name == null) {
            flags.addAll(List.of("--name", store.directory().getFileName().toString()));
        }
        flags.add("--resume");
        return words;
    }
}
