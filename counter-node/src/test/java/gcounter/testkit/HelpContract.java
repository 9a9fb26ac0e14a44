package gcounter.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Checks the layout of the help of a program and of its commands. Each program has a subclass. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class HelpContract {
    private static final int COLUMNS = 80;

    protected abstract CommandLine program();

    private Stream<Named<CommandLine>> commands() {
        CommandLine program = program();
        return Stream.concat(Stream.of(program), program.getSubcommands().values().stream())
                .map(command -> Named.of(command.getCommandSpec().qualifiedName(), command));
    }

    /** Fails if a line is too long, or if picocli breaks a line that the source has broken already. */
    @ParameterizedTest
    @MethodSource("commands")
    protected void fitsEightyColumns(CommandLine command) {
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
