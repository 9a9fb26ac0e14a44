package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Counterd;
import gcounter.maelstrom.cli.Main;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Checks the layout of every command's help. It is in this module, because only this one sees them all. */
class HelpTest {
    private static final int COLUMNS = 80;

    private static Stream<Named<CommandLine>> commands() {
        CommandLine bench = Bench.commandLine(new BenchContext(Path.of(""), System.out, System.err, null));
        return Stream.of(Main.commandLine(Path.of("")), new CommandLine(new Counterd()), bench)
                .flatMap(program -> Stream.concat(Stream.of(program), program.getSubcommands().values().stream()))
                .map(command -> Named.of(command.getCommandSpec().qualifiedName(), command));
    }

    /** Fails if a line is too long, or if picocli breaks a line that the source has broken already. */
    @ParameterizedTest
    @MethodSource("commands")
    void fitsEightyColumns(CommandLine command) {
        command.setUsageHelpAutoWidth(false);
        String help = command.getUsageMessage(Ansi.OFF);
        assertThat(help.lines()).allMatch(line -> line.length() <= COLUMNS);
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        assertThat(Stream.of(usage.customSynopsis(), usage.description(), usage.footer()).flatMap(Stream::of)
                .flatMap(text -> text.replace("%n", "\n").replace("%%", "%").lines())
                .filter(line -> !help.contains(line)))
                .as("only whole paragraphs are wrapped").allMatch(line -> line.matches("\\S.*[.:]"));
    }
}
