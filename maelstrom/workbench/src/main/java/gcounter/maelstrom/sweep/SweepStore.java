package gcounter.maelstrom.sweep;

import gcounter.maelstrom.store.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directories of all sweeps, {@code store/sweep/NAME/}. Immutable.
 *
 * @param parent the parent of {@code store/}
 */
public record SweepStore(Path parent) {
    private static final String KIND = "sweep";

    public Path directory() {
        return parent.resolve("store").resolve(KIND);
    }

    /** Returns the directory of this name, which need not exist. */
    public SweepDirectory named(String name) {
        return new SweepDirectory(directory().resolve(name));
    }

    /** Makes a new directory, and names it after the time. */
    public SweepDirectory create() throws IOException {
        return new SweepDirectory(TestDirectory.create(parent, KIND, Instant.now()).directory());
    }

    /**
     * Returns the newest sweep with this grid, apart from the number of rounds.
     *
     * @param name null for a sweep of any name
     */
    public Optional<SweepDirectory> find(String name, Grid grid) throws IOException {
        List<SweepDirectory> candidates = name == null ? all() : List.of(named(name));
        return candidates.stream().filter(sweep -> sweep.holds(grid))
                .max(Comparator.comparingLong(SweepDirectory::started));
    }

    private List<SweepDirectory> all() throws IOException {
        if (!Files.isDirectory(directory())) {
            return List.of();
        }
        try (Stream<Path> sweeps = Files.list(directory())) {
            return sweeps.map(SweepDirectory::new).toList();
        }
    }
}
