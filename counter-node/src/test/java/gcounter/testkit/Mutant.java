package gcounter.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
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
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.platform.commons.support.ReflectionSupport;

/** Changes the source of the node, the services or this module, and loads it with the tests beside the original. */
public final class Mutant {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private final Path directory;
    /** The changes of each file, the last in the file first, so that none moves another. */
    private final Map<Path, TreeMap<Integer, Change>> changes = new HashMap<>();

    private record Change(int end, String code) {}

    /** @param directory an empty directory for sources and classes */
    public Mutant(Path directory) {
        this.directory = directory;
    }

    /** Replaces a method's statements, or a variable's value. {@link SourcePlaces} explains the names. */
    public Mutant replace(String name, String code) {
        SourcePlaces.Place place = SourcePlaces.named(name);
        return change(place.file(), place.start(), place.end(), code);
    }

    /** Puts statements before those of a method. */
    public Mutant prepend(String name, String statements) {
        SourcePlaces.Place place = SourcePlaces.named(name);
        return change(place.file(), place.start(), place.start(), statements);
    }

    /** Declares a field beside a method. */
    public Mutant declare(String name, String field) {
        SourcePlaces.Place place = SourcePlaces.named(name);
        return change(place.file(), place.end() + 1, place.end() + 1, field);
    }

    private Mutant change(Path file, int start, int end, String code) {
        changes.computeIfAbsent(file, any -> new TreeMap<>(Comparator.reverseOrder()))
                .put(start, new Change(end, code));
        return this;
    }

    /** Compiles the changed classes. The loader has its own copy of the product and its tests. */
    public URLClassLoader load() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Map.Entry<Path, TreeMap<Integer, Change>> file : changes.entrySet()) {
            StringBuilder text = new StringBuilder(Files.readString(file.getKey()));
            file.getValue().forEach((start, change) -> text.replace(start, change.end, change.code));
            sources.add(Files.writeString(directory.resolve(file.getKey().getFileName()), text));
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter output = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            List<String> options = List.of("-d", directory.toString(), "-classpath", CLASS_PATH);
            assertThat(sources.isEmpty() || compiler
                    .getTask(output, files, null, options, null, files.getJavaFileObjectsFromPaths(sources)).call())
                    .as("%s", output).isTrue();
        }
        List<URL> path = new ArrayList<>(List.of(directory.toUri().toURL()));
        for (String entry : Pattern.compile(File.pathSeparator).splitAsStream(CLASS_PATH).toList()) {
            path.add(Path.of(entry).toUri().toURL());
        }
        return new OwnClassesFirst(path.toArray(URL[]::new));
    }

    /** Calls a static method, which takes one text, with the changed classes. */
    public Object call(Class<?> type, String name, String argument) throws IOException, ReflectiveOperationException {
        try (URLClassLoader changed = load()) {
            Method method = changed.loadClass(type.getName()).getDeclaredMethod(name, String.class);
            method.setAccessible(true);
            return method.invoke(null, argument);
        }
    }

    /**
     * Checks that a test passes with the original classes, and fails with the changed ones.
     *
     * @param test {@code Class#method}, without parameters. The {@code BeforeEach} methods of that class set it up
     */
    public void assertFails(String test) throws IOException, ReflectiveOperationException {
        assertThat(failure(test, Mutant.class.getClassLoader())).as("%s on the real node", test).isNull();
        try (URLClassLoader changed = load()) {
            assertThat(failure(test, changed)).as("the failure of %s without the safeguard", test)
                    .isInstanceOfAny(AssertionError.class, RuntimeException.class);
        }
    }

    /** Runs a test with the classes of this loader, and returns what it throws; null if it passes. */
    private static Throwable failure(String test, ClassLoader loader) throws ReflectiveOperationException {
        String[] names = test.split("#");
        Class<?> type = loader.loadClass(names[0]);
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        Object instance = constructor.newInstance();
        for (Method method : type.getDeclaredMethods()) {
            if (method.isAnnotationPresent(BeforeEach.class)) {
                invoke(method, instance);
            }
        }
        try {
            invoke(ReflectionSupport.findMethod(type, names[1]).orElseThrow(), instance);
            return null;
        } catch (InvocationTargetException e) {
            return e.getCause();
        }
    }

    private static void invoke(Method method, Object instance) throws ReflectiveOperationException {
        method.setAccessible(true);
        method.invoke(instance);
    }

    /** Loads the product and its tests again, changed classes first, and shares the libraries. */
    private static final class OwnClassesFirst extends URLClassLoader {
        OwnClassesFirst(URL[] path) {
            super(path, Mutant.class.getClassLoader());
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
