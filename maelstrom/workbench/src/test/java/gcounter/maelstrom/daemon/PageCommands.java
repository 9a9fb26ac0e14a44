package gcounter.maelstrom.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The blocks of shell commands in some pages. It remembers which of them a test has taken. */
final class PageCommands {
    private static final Pattern HEADING = Pattern.compile("^#+ ", Pattern.MULTILINE);
    private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?) *```", Pattern.DOTALL);

    private final List<Block> blocks = new ArrayList<>();
    private final List<Block> untaken;

    record Block(String heading, String commands) {}

    PageCommands(Path... pages) throws IOException {
        for (Path page : pages) {
            for (String section : Splitter.on(HEADING).omitEmptyStrings().split(Files.readString(page))) {
                String heading = section.lines().findFirst().orElseThrow();
                BLOCK.matcher(section).results().forEach(found -> blocks.add(new Block(heading, found.group(1))));
            }
        }
        untaken = new ArrayList<>(blocks);
    }

    /** Returns the one block under a heading that contains these words. */
    String take(String heading, String words) {
        List<Block> found = blocks.stream()
                .filter(block -> block.heading.equals(heading) && block.commands.contains(words)).toList();
        assertThat(found).as("the blocks with '%s' under '%s'", words, heading).hasSize(1);
        untaken.removeAll(found);
        return found.get(0).commands;
    }

    List<Block> untaken() {
        return untaken;
    }
}
