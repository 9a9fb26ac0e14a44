package gcounter.maelstrom.cli;

import gcounter.maelstrom.check.Violation;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.report.lamport.Excerpt;
import gcounter.maelstrom.report.lamport.SpaceTimeDiagram;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.MessageFile;
import gcounter.maelstrom.store.NotATestException;
import gcounter.maelstrom.store.StoredResults;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.services.flags.ExitStatus;
import gcounter.services.flags.FileErrors;
import gcounter.services.flags.OptionRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.core.JacksonException;

/** {@code maelstrom lamport}: draws messages of a stored test. Main thread. */
@Command(name = "lamport", mixinStandardHelpOptions = true, sortOptions = false, separator = " ",
        customSynopsis = "maelstrom lamport [STORE] [OPTIONS]",
        description = {"Draws the messages of a stored test as a space-time diagram: time runs downwards, and each "
            + "message is an arrow.", "A test stores its first 50,000 messages. It stores none with --no-report or "
            + "with a --rate of 20,000 or more, because writing them would slow it down. Its flag "
            + "--keep-messages changes that.", ""},
        footer = {"", "Example: maelstrom lamport store/latest --operation 17"})
final class LamportCommand implements Callable<Integer> {
    private static final double MICROS = 1e6;
    private static final int MOST_MESSAGES = 5000;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "STORE", arity = "0..1", defaultValue = "store/latest",
            description = "The directory of the test. Default: ${DEFAULT-VALUE}")
    private Path store;

    @Option(names = "--operation", paramLabel = "N",
            description = "Draw the messages of one operation. Its number is its line in history.jsonl, counted from "
                + "0; reports of violations use the same number. Default: not given")
    private Long operation;

    @Option(names = "--cause",
            description = "Draw the messages that the summary lists as the cause of the verdict. Default: off")
    private boolean cause;

    @Option(names = "--from", paramLabel = "SECONDS", defaultValue = "0",
            description = "Leave out earlier messages. Counted from the start of the test. Default: ${DEFAULT-VALUE}")
    private double from;

    @Option(names = "--to", paramLabel = "SECONDS",
            description = "Leave out later messages. Default: as many as --most allows")
    private Double to;

    @Option(names = "--most", paramLabel = "N", defaultValue = "200",
            description = "Draw at most this many messages. Default: ${DEFAULT-VALUE}")
    private int most;

    @Option(names = {"-o", "--output"}, paramLabel = "FILE",
            description = "The SVG file to write. Default: lamport.svg in STORE")
    private Path output;

    @Override
    public Integer call() {
        Path file = output == null ? store.resolve("lamport.svg") : output;
        OptionRules.require(file.toString().endsWith(".svg"), "--output is '" + file + "', but has to end in .svg");
        OptionRules.requireRange("--most", most, 1, MOST_MESSAGES);
        OptionRules.require(operation == null || operation >= 0,
                "--operation is " + operation + ", but has to be 0 or more");
        OptionRules.require(!cause || operation == null, "--cause and --operation both select messages: give only one");
        OptionRules.require(!Files.isRegularFile(store),
                "'" + store + "' is a file, but lamport needs a test's directory, such as store/latest");
        Excerpt excerpt = excerpt();
        OptionRules.require(!excerpt.messages().isEmpty(),
                "There are no messages to draw: the stored ones are from other times");
        try {
            Files.writeString(file, SpaceTimeDiagram.of(excerpt).text());
            String left = excerpt.left() == 0 ? ""
                    : ", and left out the " + excerpt.left() + " after them (see --most)";
            spec.commandLine().getOut().println("Drew " + Text.count(excerpt.messages().size(), "message") + left
                    + ": " + file);
            return 0;
        } catch (IOException e) {
            spec.commandLine().getErr().println("The picture can't be written to '" + file + "': "
                    + FileErrors.describe(e) + ".");
            return ExitStatus.COULD_NOT_RUN;
        }
    }

    private Excerpt excerpt() {
        List<TimedMessage> messages = read(store.resolve("messages.jsonl"), MessageFile::read);
        if (cause) {
            TestResults results = results();
            OptionRules.require(results.cause() != null, "The results in '" + store + "' name no cause. Select "
                    + "messages with --operation or --from");
            return Excerpt.ofCause(messages, results.cause());
        }
        if (operation == null) {
            OptionRules.require(to == null || to >= from, "--to is " + to + ", which is before --from, " + from);
            long end = to == null ? Long.MAX_VALUE : (long) (to * MICROS);
            return Excerpt.between(messages, (long) (from * MICROS), end, most);
        }
        Violation.Row line = read(store.resolve("history.jsonl"), this::line);
        return Excerpt.ofOperation(messages, results(), operation, line, most);
    }

    /** The test's results, if it has any: an operation can be drawn without them. */
    private TestResults results() {
        Path file = store.resolve("results.json");
        try {
            return Files.exists(file) ? StoredResults.readWhole(file, "'" + file + "'") : TestResults.NONE;
        } catch (NotATestException e) {
            throw new OptionRules.InvalidOptionException(e.getMessage() + ".");
        }
    }

    private Violation.Row line(Path file) throws IOException {
        try (Stream<String> lines = Files.lines(file)) {
            Optional<String> line = lines.skip(operation).findFirst();
            OptionRules.require(line.isPresent(),
                    "--operation is " + operation + ", but the test had fewer operations");
            return ResultsJson.read(line.orElseThrow(), Violation.Row.class);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @FunctionalInterface
    private interface Reader<T> {
        T read(Path file) throws IOException;
    }

    private <T> T read(Path file, Reader<T> reader) {
        try {
            return reader.read(file);
        } catch (JacksonException | CharacterCodingException _) {
            throw new OptionRules.InvalidOptionException("'" + file
                    + "' is damaged: it has a line that is not JSON in UTF-8.");
        } catch (NoSuchFileException _) {
            // Maelstrom creates test.jepsen when a test starts, and we never do.
            OptionRules.require(!Files.exists(store.resolve("test.jepsen")), "'" + store + "' is a test of Jepsen's"
                    + " Maelstrom, and lamport draws only ours. At the end of a test, Maelstrom draws its messages in "
                    + store.resolve("messages.svg"));
            throw new OptionRules.InvalidOptionException("There is no " + file + ": either '" + store
                    + "' is not a test's directory, or the test was too fast or too long to store this file, "
                    + "or made no report.");
        } catch (IOException e) {
            throw new OptionRules.InvalidOptionException("'" + file + "' can't be read: "
                    + FileErrors.describe(e) + ".");
        }
    }
}
