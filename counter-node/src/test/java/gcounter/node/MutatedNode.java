package gcounter.node;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.flusher.Flusher;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Changes the node's source, compiles it, and loads it with the tests beside the original. */
public final class MutatedNode {
    private final Path directory;
    /** The changes of each file, the last in the file first, so that none moves another. */
    private final Map<Path, TreeMap<Integer, Change>> changes = new HashMap<>();

    private record Change(int end, String code) {}

    /** @param directory an empty directory for sources and classes */
    public MutatedNode(Path directory) {
        this.directory = directory;
    }

    /** Replaces a method's statements, or a variable's value. {@link SourcePlaces} explains the names. */
    MutatedNode replace(String name, String code) {
        SourcePlaces.Place place = SourcePlaces.named(name);
        return change(place.file(), place.start(), place.end(), code);
    }

    /** Puts statements before those of a method. */
    MutatedNode prepend(String name, String statements) {
        SourcePlaces.Place place = SourcePlaces.named(name);
        return change(place.file(), place.start(), place.start(), statements);
    }

    /** Declares a field beside a method. */
    MutatedNode declare(String name, String field) {
        SourcePlaces.Place place = SourcePlaces.named(name);
        return change(place.file(), place.end() + 1, place.end() + 1, field);
    }

    private MutatedNode change(Path file, int start, int end, String code) {
        changes.computeIfAbsent(file, any -> new TreeMap<>(Comparator.reverseOrder()))
                .put(start, new Change(end, code));
        return this;
    }

    /**
     * Makes the node use another slot as soon as one add waits, and return to its main slot after 1 ms without a
     * commit. These rules affect speed alone, and so an exploration needs few adds and timers.
     */
    public MutatedNode eager() {
        return replace("Pacing.pays", "return true;")
                .replace("Pacing.maySettleOrSetTimer", "return checkDueOrSetTimer(LONG_ROUND_TRIP, now);");
    }

    /** Compiles the changed classes. The loader has its own copy of the node and its tests. */
    public URLClassLoader load() throws IOException, URISyntaxException {
        List<Path> sources = new ArrayList<>();
        for (Map.Entry<Path, TreeMap<Integer, Change>> file : changes.entrySet()) {
            StringBuilder text = new StringBuilder(Files.readString(file.getKey()));
            file.getValue().forEach((start, change) -> text.replace(start, change.end, change.code));
            sources.add(Files.writeString(directory.resolve(file.getKey().getFileName()), text));
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter output = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            List<String> options =
                    List.of("-d", directory.toString(), "-classpath", System.getProperty("java.class.path"));
            assertThat(sources.isEmpty() || compiler
                    .getTask(output, files, null, options, null, files.getJavaFileObjectsFromPaths(sources)).call())
                    .as("%s", output).isTrue();
        }
        return new OwnClassesFirst(
                new URL[] {directory.toUri().toURL(), home(Flusher.class), home(MutatedNode.class)});
    }

    private static URL home(Class<?> type) throws IOException, URISyntaxException {
        return type.getProtectionDomain().getCodeSource().getLocation().toURI().toURL();
    }

    /** Loads the node and its tests again, changed classes first, and shares the libraries. */
    private static final class OwnClassesFirst extends URLClassLoader {
        OwnClassesFirst(URL[] path) {
            super(path, MutatedNode.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                if (!name.startsWith("gcounter.")) {
                    return super.loadClass(name, resolve);
                }
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }
    }
}
