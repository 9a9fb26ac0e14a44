package gcounter.maelstrom.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Lists {@code sweep} in the help when there is no {@link SweepProvider} on the class path. Main thread. */
@Command(name = "sweep", description = "Compares clusters, or finds out how much load they carry.")
final class SweepPlaceholder implements Runnable, SweepProvider.Checkable {
    @Unmatched
    private List<String> arguments = new ArrayList<>();

    @Override
    public void run() {
        check();
    }

    @Override
    public void check() {
        throw new OptionRules.InvalidOptionException("sweep needs counter-bench on the class path. Start it with the "
                + "launcher: " + CommandText.of(Stream.concat(Stream.of("sweep"), arguments.stream()).toList()));
    }
}
