package gcounter.bench.cli;

import gcounter.lab.experiment.Variant;
import gcounter.lab.flags.VariantFlags;
import gcounter.node.flusher.FlusherSettings;
import java.util.List;
import picocli.CommandLine;

/** The ways to name a variant, each with a value that changes nothing. A difference is then the instrument's own. */
enum Control {
    OPTIONS("-p options", "--node-args"),
    JAVA_OPTS("--java-opts", "--java-opts"),
    JDK("--jdk", "--jdk"),
    REV("--rev", "--rev");

    private static final String DEFAULT_OPTION = "--slots=" + FlusherSettings.SLOTS;

    final String benchFlag;
    final String sweepFlag;

    Control(String benchFlag, String sweepFlag) {
        this.benchFlag = benchFlag;
        this.sweepFlag = sweepFlag;
    }

    /** The arguments of {@code maelstrom sweep}. */
    List<String> sweepArguments() {
        return switch (this) {
            case OPTIONS -> List.of(sweepFlag, "now=", sweepFlag, "same=" + DEFAULT_OPTION);
            case JAVA_OPTS -> List.of(sweepFlag, "same=-Dgcounter.unused=1");
            case JDK -> List.of(sweepFlag, "same=" + System.getProperty("java.home"));
            case REV -> List.of(sweepFlag, "same=HEAD", sweepFlag, "now=HEAD"); // the working tree may have edits
        };
    }

    /** The variants of {@code bench run}, which has the sweep's flags for all but the node's options. */
    List<Variant> variants() {
        List<String> flags = this == OPTIONS ? List.of() : sweepArguments();
        return CommandLine.populateCommand(new VariantFlags(), flags.toArray(String[]::new)).variants();
    }

    /** JMH's arguments for a benchmark under this control. */
    String[] jmhArguments(String benchmark) {
        String parameter = this == OPTIONS ? " " + benchFlag + "=," + DEFAULT_OPTION : "";
        return (benchmark + parameter).split(" ");
    }
}
