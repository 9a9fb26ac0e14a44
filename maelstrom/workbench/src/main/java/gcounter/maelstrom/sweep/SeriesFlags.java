package gcounter.maelstrom.sweep;

import gcounter.lab.experiment.Variant;
import gcounter.lab.flags.Named;
import gcounter.lab.flags.VariantFlags;
import gcounter.services.flags.OptionRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that define a sweep's series: there is one for every combination of their values. Main thread. */
public final class SeriesFlags {
    @Option(names = "--bin", paramLabel = "[NAME=]PATH", required = true,
            description = "A node's program, and its name in the charts. Repeatable. Required.")
    private List<String> bins = List.of();

    @Option(names = "--node-args", paramLabel = "[NAME=]ARGS",
            description = "Arguments for the node, separated by spaces, and their name in the charts. Repeatable: "
                + "each program runs with each of them. Default: those after the --, if any")
    private List<String> argumentSets = List.of();

    @Option(names = "--node-count", paramLabel = "N", split = ",", defaultValue = "3", hideParamSyntax = true,
            description = "Number of nodes; several values are separated by commas. Default: ${DEFAULT-VALUE}")
    private List<Integer> nodeCounts = List.of();

    @Option(names = "--latency", paramLabel = "MILLIS", split = ",", defaultValue = "0", hideParamSyntax = true,
            description = "Mean latency of the network; several values are separated by commas. Default: "
                + "${DEFAULT-VALUE}")
    private List<Long> latencies = List.of();

    @Option(names = "--concurrency", paramLabel = "N[n]", split = ",", defaultValue = "100n", hideParamSyntax = true,
            description = "Number of clients; several values are separated by commas. Default: ${DEFAULT-VALUE}")
    private List<String> concurrencies = List.of();

    @Mixin
    private final VariantFlags variants = new VariantFlags();

    /** @param arguments the arguments that every node gets */
    public List<Series> series(List<String> arguments) {
        List<Series> series = new ArrayList<>();
        for (String bin : bins) {
            Named named = Files.exists(Path.of(bin)) ? new Named("", bin) : Named.parse(bin);
            Path program = OptionRules.program("--bin", Path.of(named.value()));
            String label = named.nameOr(program.getFileName().toString());
            for (String set : argumentSets.isEmpty() ? List.of("") : argumentSets) {
                series.addAll(series(program, label, set, arguments));
            }
        }
        OptionRules.require(series.stream().distinct().count() == series.size(),
                "Two variants of the sweep are the same");
        OptionRules.require(series.stream().map(one -> one.label(series)).distinct().count() == series.size(),
                "Two variants have the same name: put a name and '=' before their values to set them apart");
        return series;
    }

    private List<Series> series(Path program, String label, String set, List<String> arguments) {
        Named named = Named.parse(set);
        String words = named.value();
        List<String> all = new ArrayList<>(words.isEmpty() ? List.of() : List.of(words.split("\\s+")));
        all.addAll(arguments);
        String setName = named.nameOr(argumentSets.size() > 1 ? words : "");
        List<Series> series = new ArrayList<>();
        for (int nodes : nodeCounts) {
            for (long latency : latencies) {
                for (String concurrency : concurrencies) {
                    for (Variant variant : variants.variants()) {
                        series.add(new Series(program, label, List.copyOf(all), setName, nodes, latency, concurrency,
                                variant));
                    }
                }
            }
        }
        return series;
    }
}
