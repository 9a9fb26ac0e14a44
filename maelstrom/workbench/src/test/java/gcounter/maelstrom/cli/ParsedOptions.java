package gcounter.maelstrom.cli;

import gcounter.maelstrom.run.TestOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Parses flags into options, for tests. */
public final class ParsedOptions {
    private ParsedOptions() {
    }

    /** The options of a test, with an existing program as {@code --bin}. */
    public static TestOptions ofTest(String... flags) {
        List<String> args = new ArrayList<>(List.of("test", "--bin", "/bin/sh"));
        args.addAll(List.of(flags));
        return Main.testOptions(Path.of(""), args);
    }
}
