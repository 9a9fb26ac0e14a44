package gcounter.maelstrom.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.cluster.fault.FaultKind;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Checks the layout of every command's help. */
public class HelpTest {
    private static final int COLUMNS = 80;

    private static Stream<Named<CommandLine>> commands() {
        CommandLine main = Main.commandLine(Path.of(""));
        return Stream.concat(Stream.of(main, new CommandLine(new Counterd())), main.getSubcommands().values().stream())
                .map(command -> Named.of(command.getCommandName(), command));
    }

    /** Fails if a line is too long, or if picocli breaks a line that the source has broken already. */
    public static void assertFits(CommandLine command) {
        command.setUsageHelpAutoWidth(false).setUsageHelpWidth(COLUMNS);
        String help = command.getUsageMessage(Ansi.OFF);
        assertThat(help.lines()).allMatch(line -> line.length() <= COLUMNS);
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        assertThat(Stream.of(usage.customSynopsis(), usage.description(), usage.footer()).flatMap(Stream::of)
                .flatMap(text -> text.replace("%n", "\n").replace("%%", "%").lines())
                .filter(line -> !help.contains(line)))
                .as("only whole paragraphs are wrapped").allMatch(line -> line.matches("\\S.*[.:]"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void fitsEightyColumns(CommandLine command) {
        assertFits(command);
    }

    @Test
    void explainsEveryFaultAndCheck() {
        String help = Main.commandLine(Path.of("")).getSubcommands().get("test").getUsageMessage(Ansi.OFF)
                .replaceAll("\\s+", " ");
        assertThat(help).contains("commas: partition, kill, ");
        assertThat(FaultKind.values()).allMatch(fault -> help.contains(fault + " " + fault.help()));
        assertThat(Check.values()).allMatch(check -> help.contains(check + " " + check.help()));
    }
}
