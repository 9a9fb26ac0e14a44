package gcounter.bench.cli;

import gcounter.bench.Home;
import gcounter.lab.experiment.Interruption;
import gcounter.lab.measurement.Phase;
import gcounter.lab.program.LoggedProcess;
import gcounter.lab.run.ExperimentException;
import gcounter.lab.stats.Ratio;
import gcounter.services.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Runs a {@link Control} as a sweep, through the workbench's launcher. Main thread. */
final class ControlSweep {
    /** One node gets warm within such a test. Two rounds are the fewest that give an interval. */
    private static final String FLAGS =
            "--name control --node-count 1 --rate 400000 --concurrency 2000 --recovery-time 0 --repeat 2";
    private static final String STORE = "store/sweep/control";

    private ControlSweep() {}

    /** Returns the ratios of the CPU times. A sweep that is done already is only read. */
    static Map<Phase, Ratio> measure(Control control, Path directory, Duration budget)
            throws IOException, InterruptedException {
        Path done = Files.createDirectories(directory).resolve("sweep.json");
        if (!Files.exists(done)) {
            run(control, directory, budget);
            Files.copy(directory.resolve(STORE).resolve("sweep.json"), done);
        }
        JsonNode ratios = Json.MAPPER.readTree(Files.readAllBytes(done)).at("/differences/0/ratios");
        Map<Phase, Ratio> byPhase = new EnumMap<>(Phase.class);
        byPhase.put(Phase.COLD, ratio(ratios.required("COLD_CPU")));
        byPhase.put(Phase.WARM, ratio(ratios.required("WARM_CPU")));
        return byPhase;
    }

    private static void run(Control control, Path directory, Duration budget) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(Home.launcher("maelstrom/maelstrom").toString(), "sweep"));
        command.addAll(List.of("--bin", Home.launcher("maelstrom/counter").toString()));
        command.addAll(List.of("--budget", Math.max(1, budget.toSeconds()) + "s"));
        command.addAll(List.of(FLAGS.split(" ")));
        command.addAll(control.sweepArguments());
        if (Files.exists(directory.resolve(STORE))) {
            command.add("--resume");
        }
        Path log = directory.resolve("output.txt");
        LoggedProcess sweep = new LoggedProcess(new ProcessBuilder(command).directory(directory.toFile()), log);
        Interruption interruption = new Interruption(sweep.handle()::destroy, () -> { });
        try (interruption) {
            int status = sweep.waitFor();
            if (status != 0) {
                throw new ExperimentException("the sweep ended with status " + status + "; see " + log);
            }
        }
    }

    private static Ratio ratio(JsonNode json) {
        return new Ratio(json.path("value").asDouble(Double.NaN), json.path("low").asDouble(Double.NaN),
                json.path("high").asDouble(Double.NaN), json.path("rounds").asInt());
    }
}
