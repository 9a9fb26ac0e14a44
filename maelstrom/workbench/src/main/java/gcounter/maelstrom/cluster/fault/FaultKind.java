package gcounter.maelstrom.cluster.fault;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The faults that {@code --nemesis} can inject, each with its colour in charts and its text in {@code --help}. Add new
 * ones at the end, because the order decides which faults an old seed produces.
 */
public enum FaultKind {
    PARTITION("purple", "Nodes lose messages from each other, in Maelstrom's four patterns."),
    KILL("red", "kill -9 for one node, a minority, a majority or all. A new process starts for each and must answer "
            + "init. Operations in flight count as in doubt. Until the node is back, other clients take over "
            + "its load."),
    PAUSE("ochre", "SIGSTOP for one node, a minority, a majority or all, then SIGCONT."),
    LOSS("teal", "Messages between nodes and services are lost (--loss)."),
    DUPLICATE("blue", "Messages arrive twice, each copy with its own latency (--duplicate)."),
    KV_OUTAGE("orange", "The services receive nothing.");

    private final String color;
    private final String help;

    FaultKind(String color, String help) {
        this.color = color;
        this.help = help;
    }

    /** Finds a fault by its {@linkplain #toString name}. */
    public static Optional<FaultKind> named(String name) {
        return Stream.of(values()).filter(kind -> kind.toString().equals(name)).findFirst();
    }

    /** The name of a colour in {@code page.css}. */
    public String color() {
        return color;
    }

    public String help() {
        return help;
    }

    /** The name on the command line and in the results. */
    @JsonValue
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
