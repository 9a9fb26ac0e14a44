package gcounter.bench.sweep;

import gcounter.maelstrom.program.Revision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Builds the revisions that a sweep compares, each in a directory of its own. The program as it is comes from such a
 * directory too, so that all have the same class path and no later build changes one. Main thread.
 *
 * @param console takes a line for each build
 */
public record Revisions(Consumer<String> console) {
    /** The same grid with the programs that were built. */
    public Grid build(Grid grid) throws Sweep.Stopped, InterruptedException, IOException {
        if (grid.setups().stream().allMatch(setup -> setup.variant().revision().isEmpty())) {
            return grid;
        }
        List<Setup> built = new ArrayList<>();
        // Each is built once, because the working tree may change meanwhile.
        Map<List<String>, Path> programs = new HashMap<>();
        try {
            for (Setup setup : grid.setups()) {
                String name = setup.variant().revision();
                List<String> key = List.of(setup.bin().toString(), name);
                if (!programs.containsKey(key)) {
                    programs.put(key, Revision.containing(setup.bin(), console)
                            .program(setup.bin(), name.isEmpty() ? Revision.WORKING_TREE : name));
                }
                built.add(setup.with(programs.get(key)));
            }
        } catch (Revision.BuildException e) {
            throw new Sweep.Stopped(e.getMessage());
        }
        return new Grid(built, grid.rates(), grid.repetitions(), grid.mostP99(), grid.flags());
    }
}
