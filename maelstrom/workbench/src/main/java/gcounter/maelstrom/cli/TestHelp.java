package gcounter.maelstrom.cli;

import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.console.Text;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help;

/** Renders the notes below the options of {@code maelstrom test --help}, wrapped to the terminal's width. */
final class TestHelp {
    private final int width;

    private TestHelp(int width) {
        this.width = width;
    }

    static String render(Help help) {
        return new TestHelp(help.commandSpec().usageMessage().width()).text();
    }

    private String text() {
        return paragraph("Exit status: 0 valid, 1 not valid, 2 can't tell, 254 bad arguments, 255 the test could not "
                        + "run, 130 ended by Ctrl-C, 143 ended by kill. An interrupted test still reports its partial "
                        + "results.")
                + paragraph("Memory: 200 MiB plus up to 85 bytes per operation, so 1 GiB for ten million. The heap is "
                        + "a quarter of the machine's memory. Change it with MAELSTROM_JAVA_OPTS=-Xmx8g.")
                + paragraph("Faults (--nemesis). Each kind starts and heals at its own times, and all are healed "
                        + "before the final reads. The network never loses, duplicates or delays a client's messages.")
                + table(FaultKind.values(), FaultKind::help)
                + paragraph("Checks (--checks all). Maelstrom checks only the final reads. Here each of these "
                        + "violations makes a test invalid too, and is listed below \"workload\" in the results:")
                + table(Check.values(), Check::help)
                + differences();
    }

    private String differences() {
        return paragraph("Differences from Maelstrom, unless --checks is maelstrom:")
                + item("The checks above.")
                + item("An error reply with a definite code (1, 10, 11, 12, 14, 20, 21, 22, 30) means that the "
                        + "operation failed. Maelstrom's g-counter treats every error as indefinite.")
                + item("Without a successful add or a successful final read, the verdict is \"unknown\" instead of "
                        + "valid.")
                + item("If a node sends a reply that nobody expects, writes to a name that does not exist, or prints "
                        + "a line that is not a message, the test goes on. Maelstrom stops listening to that node. But "
                        + "such a line ends the test if it comes before all nodes have sent init_ok.")
                + paragraph("Differences from Maelstrom in every test:")
                + item("--workload defaults to g-counter, not lin-kv. The commands demo and doc do not exist.")
                + item("results.edn has no :perf, :timeline and :exceptions. jepsen.log lists at most 100,000 "
                        + "operations. There is no history.edn, history.txt, timeline.html, test.jepsen, net-journal, "
                        + "messages.svg, rate.png, latency-raw.png and latency-quantiles.png: history.jsonl, "
                        + "messages.jsonl, report.html and \"maelstrom lamport\" show the same.")
                + item("Operations follow a fixed schedule. If all clients are busy, an operation starts late, and "
                        + "its latency counts from its scheduled time.")
                + item("A partition always cuts a link, unless there is only one node. Maelstrom also draws those "
                        + "that cut none, such as minority-third among three nodes.")
                + item("When a node exits, the test ends and is not valid. Maelstrom goes on without it and reaches "
                        + "no verdict (255).")
                + item("A service answers a request of an unknown type with error 10. Maelstrom's do not answer.")
                + item("A line is not a message if it has no body, a raw control character in a string, or a second "
                        + "JSON value. Maelstrom accepts such flaws, and so does --checks maelstrom.")
                + item("With --checks maelstrom, a second init_ok always makes the workbench stop listening to a "
                        + "node. In Maelstrom that depends on a race.")
                + item("A byte-order mark before a message is ignored. Maelstrom rejects that line.")
                + item("The replicas of lww-kv merge, as Maelstrom's documentation says. In Maelstrom itself, each "
                        + "merge is lost at once.")
                + item("A large cluster may take long to start, as long as one node answers init every 10 s "
                        + "(--init-timeout) or uses the processor.")
                + item("maelstrom/doc/differences.md has the smaller differences that a node can observe.");
    }

    private String paragraph(String text) {
        return "\n" + indented("", text);
    }

    private String item(String text) {
        return indented("  - ", text);
    }

    private <T> String table(T[] rows, Function<T, String> help) {
        int longest = Stream.of(rows).mapToInt(row -> row.toString().length()).max().orElseThrow();
        return Stream.of(rows).map(row -> indented(String.format("  %-" + longest + "s  ", row), help.apply(row)))
                .collect(Collectors.joining());
    }

    /** Wraps text to the right of a label. */
    private String indented(String label, String text) {
        return label + String.join("\n" + " ".repeat(label.length()), Text.wrap(text, width - label.length())) + "\n";
    }
}
