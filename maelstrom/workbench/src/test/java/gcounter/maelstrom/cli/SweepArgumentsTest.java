package gcounter.maelstrom.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.sweep.SweepDirectory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class SweepArgumentsTest {
    private static final SweepDirectory STORE = new SweepDirectory(Path.of("store/sweep/s"));

    @Test
    void anOfferedCommandNamesItsSweepAndHasNoPassword() {
        List<String> typed = List.of("sweep", "--with=--password abc", "--resume", "--", "--again");

        assertThat(new SweepArguments(typed, "--password abc", null).resuming(STORE))
                .containsExactly("sweep", "--with=--password ***", "--name", "s", "--resume", "--", "--again");
    }

    @Test
    void anOfferedCommandDeletesNothing() {
        assertThat(new SweepArguments(List.of("sweep", "--again", "--name=s"), "", "s").resuming(STORE))
                .containsExactly("sweep", "--name=s", "--resume");
    }
}
