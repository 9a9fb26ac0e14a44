package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import gcounter.maelstrom.console.LiveFile;
import gcounter.maelstrom.store.LiveLog;
import gcounter.maelstrom.store.StoredResults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cache of the tests in the store. It reads a test again only while it runs, or if the time stamp of its results or
 * its live file has changed. For any thread.
 */
final class TestIndex {
    /** Directories of the store that are not workloads. */
    static final String SWEEPS = "sweep";
    static final String BENCHMARKS = "bench";

    private final Path root;
    private Map<Path, Known> known = new HashMap<>();

    /** @param root the store's directory, which need not exist yet */
    TestIndex(Path root) {
        this.root = root;
    }

    /** A cached entry, with that time stamp. */
    private record Known(FileTime written, Path directory, Entry entry, double[] rates) {
    }

    Path root() {
        return root;
    }

    /** All tests, the latest first. */
    synchronized List<Entry> entries() {
        List<Path> directories = new ArrayList<>();
        for (Path workload : directories(root)) {
            String name = workload.getFileName().toString();
            if (!name.equals(SWEEPS) && !name.equals(BENCHMARKS)) {
                directories.addAll(directories(workload));
            }
        }
        Map<Path, Known> before = known;
        List<Known> now = directories.parallelStream().map(directory -> look(before, directory)).toList();
        known = now.stream().collect(Collectors.toMap(Known::directory, one -> one));
        return now.stream().map(Known::entry)
                .sorted(Comparator.comparing(Entry::time).thenComparing(Entry::path).reversed()).toList();
    }

    /** The test in any directory below the store. */
    synchronized Entry entry(Path directory) {
        Known now = look(known, directory);
        known.put(directory, now);
        return now.entry;
    }

    /** The latest attempt at a test of a sweep, given the directory that the sweep has made for it. */
    Optional<Entry> attempt(Path point) {
        return directories(point.resolve("store/g-counter")).reversed().stream().findFirst().map(this::entry);
    }

    private Known look(Map<Path, Known> before, Path directory) {
        Known last = before.get(directory);
        Path results = StoredResults.file(directory);
        boolean hasResults = Files.exists(results);
        FileTime written = written(hasResults ? results : directory.resolve(LiveFile.NAME));
        boolean isUnchanged = last != null && written != null && written.equals(last.written);
        if (isUnchanged && last.entry.state() != Entry.State.RUNNING) {
            return last;
        }
        String path = path(directory);
        Entry entry = hasResults ? Entry.ended(path, results) : Entry.unfinished(path, directory);
        return new Known(written, directory, entry, null);
    }

    private static FileTime written(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException _) {
            return null;
        }
    }

    /** A test's throughput in each half second. It is cached once the test has ended. */
    synchronized double[] rates(Entry entry) {
        Known one = known.get(root.resolve(entry.path()));
        if (one != null && one.rates != null) {
            return one.rates;
        }
        double[] rates = LiveLog.figures(root.resolve(entry.path()), "rate")[1];
        if (one != null && entry.state() != Entry.State.RUNNING) {
            known.put(one.directory, new Known(one.written, one.directory, one.entry, rates));
        }
        return rates;
    }

    /** A link to a running test, with its progress. */
    Html card(Entry entry, String what) {
        String progress = LiveLog.last(root.resolve(entry.path())).path("text").asString("starting");
        return Html.of("""
                <a class="card running" data-key="%s" href="%s"><strong>%s</strong><span>%s</span>%s\
                <span class="quiet">%s</span></a>
                """, entry.path(), entry.link(), what, entry.node(), Sparkline.of(rates(entry)), progress);
    }

    /** A directory's path relative to the store, for links. */
    String path(Path directory) {
        return root.relativize(directory).toString().replace('\\', '/');
    }

    /** The sorted subdirectories, without symbolic links. Empty if the parent can't be read. */
    static List<Path> directories(Path parent) {
        try (Stream<Path> children = Files.list(parent)) {
            return children.filter(child -> Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)).sorted().toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }
}
