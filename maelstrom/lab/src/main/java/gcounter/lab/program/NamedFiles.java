package gcounter.lab.program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the files and {@link Modules} that a script names, such as {@code "$home/target/node.jar"}, and those that
 * these name in turn. Paths are looked up in the script's directory, the three above it (also above a link's
 * target), the user's home, the root, and the directories that the script names. Notes and {@link ScriptOutput} don't
 * count. For one thread.
 */
final class NamedFiles {
    /** A pattern for the path of a note. */
    static final String NOTE = "(?i:.*\\.(?:md|markdown|rst|adoc|org)|.*(?:notes?|readme|todo)\\.txt)";

    private static final int LEVELS = 4;
    /** A relative import leaves out the extension, and so may the argument of {@code node}. */
    private static final List<String> IMPLIED = List.of(".js", ".json", ".rb");
    /** A script may also name its logs, notes, the script that builds it, and the JDK, which is a condition. */
    private static final Pattern NO_PART = Pattern.compile(NOTE + "|(?i).*\\.(?:log|pid|lock)|bin/java"
            + "|(?:\\.mvn|gradle/wrapper)/.*|.*/\\."); // the start of sed's s/.*/
    /** A path, and the variable that it may begin with. The last alternative is a name such as {@code .env}. */
    private static final Pattern NAME = Pattern.compile(
            "(?:" + ShellPaths.VARIABLE + "/)?(?<path>(?:[\\w.-]+/)+[\\w.-]+|[\\w.-]+\\.\\w+|(?<=[\"'/ =])\\.[\\w-]+)");
    /** A quoted text, or a word of the shell. */
    private static final Pattern WORD = Pattern.compile("\"[^\"\\n]*+\"|'[^'\\n]*+'|(?:\\\\ |[^\\s\"'=;|&()<>])++");
    /** The quotation marks and escapes of such a word. */
    private static final Pattern QUOTING = Pattern.compile("^[\"']+|[\"']+$|\\\\");
    /** The directory that a word computes. After {@code "$(dirname "$0"}, the word begins with a parenthesis. */
    private static final Pattern COMPUTED = Pattern.compile("^(?:.*\\$(?:\\w+|\\{[^}]*}|\\([^)]*\\))|\\))?/");
    /** The last part of a path, if it has no extension. It counts if it is a program. */
    private static final Pattern BARE_NAME = Pattern.compile("(?<=/)[\\w-]+(?![\\w./-])");
    /** A word that may be a directory. A command such as {@code go} is none, although one may have its name. */
    private static final Pattern DIRECTORY = Pattern.compile("(?<=(?:\\bcd |pushd |-[\\w-]{1,20} |[=/])[\"']?)[\\w-]+");

    private final Set<Path> files = new TreeSet<>();
    private final Set<Path> directories = new TreeSet<>();

    Set<Path> files() {
        return files;
    }

    /** Returns the directories of the files, and those that the scripts name. */
    Set<Path> directories() {
        return directories;
    }

    void add(Path file) {
        add(file.toAbsolutePath(), List.of());
    }

    /** @param inherited the directories in which the scripts that have led here look for modules */
    private void add(Path file, List<Path> inherited) {
        if (!files.add(file)) {
            return;
        }
        ScriptText script = ScriptText.of(file);
        String code = script.searchedCode();
        String inputs = ScriptOutput.inputs(code);
        Path directory = file.getParent();
        List<Path> usual = usualPlaces(directory);
        Stream<String> plain = NAME.matcher(inputs).results()
                .filter(name -> !NO_PART.matcher(name.group("path")).matches())
                .map(name -> expand(name, code, usual)).distinct().flatMap(NamedFiles::spellings);
        List<String> names = Stream.concat(plain, unusualNames(inputs)).toList();

        // A script may keep a directory in a variable, or change to it.
        List<Path> paths = directories(usual, names);
        Set<String> words = Modules.words(code);
        List<Path> beside = directories(List.of(directory), words);
        List<Path> places = Stream.of(usual, paths, beside).flatMap(List::stream).toList();
        List<Path> quoted = directories(List.of(directory, directory.resolve("..")), words).stream()
                .filter(one -> one.getNameCount() > 0 && isQuoted(one.getFileName(), code)).toList();
        List<Path> roots =
                Stream.of(List.of(directory), paths, quoted, inherited).flatMap(List::stream).distinct().toList();
        List<Path> entered = directories(usual, matches(DIRECTORY, inputs));
        Stream.of(List.of(directory), paths, entered).forEach(directories::addAll);

        List<Path> named = new ArrayList<>(Modules.imported(script.kinds(), code, roots));
        named.addAll(Modules.onClassPath(code, places));
        names.forEach(name -> find(places, name).ifPresent(named::add));
        matches(BARE_NAME, withoutDirectories(inputs, usual))
                .forEach(name -> find(roots, name).filter(Files::isExecutable).ifPresent(named::add));
        if (Files.isSymbolicLink(file)) { // its files are beside its target
            named.add(directory.resolve(target(file)).normalize());
        }
        named.forEach(next -> add(next, roots));
    }

    /** Returns the paths that {@link #NAME} would take apart, such as {@code "$here/my node.js"} or {@code /zoë}. */
    private static Stream<String> unusualNames(String code) {
        return matches(WORD, code).stream().filter(word -> word.contains("/") || word.contains("."))
                .map(word -> QUOTING.matcher(word).replaceAll(""))
                .map(path -> COMPUTED.matcher(path).replaceFirst(""))
                .filter(path -> !path.matches("[\\w./-]*") && !NO_PART.matcher(path).matches())
                .map(path -> new String(path.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
                .filter(NamedFiles::isPath);
    }

    private static boolean isPath(String text) {
        try {
            return Path.of(text).getNameCount() > 0;
        } catch (InvalidPathException _) {
            return false;
        }
    }

    private static List<String> matches(Pattern pattern, String code) {
        return pattern.matcher(code).results().map(MatchResult::group).distinct().toList();
    }

    /** Leaves out a path such as {@code ./cmd/counter}, because a program beside it may have its last name. */
    private static String withoutDirectories(String code, List<Path> places) {
        return NAME.matcher(code).replaceAll(name -> directories(places, List.of(name.group("path"))).isEmpty()
                ? Matcher.quoteReplacement(name.group()) : " ");
    }

    /** Returns a path within the directory that its variable holds, if that is known and has such a file. */
    private static String expand(MatchResult name, String code, List<Path> usual) {
        if (name.group("variable") == null) {
            return name.group("path");
        }
        return new ShellPaths(code).candidates(name).filter(path -> find(usual, path).isPresent()).findFirst()
                .orElse(name.group("path"));
    }

    static Path realPath(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path target(Path link) {
        try {
            return Files.readSymbolicLink(link);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isQuoted(Path name, String code) {
        return code.contains("\"" + name + "\"") || code.contains("'" + name + "'");
    }

    private static Stream<String> spellings(String name) {
        boolean isPath = name.startsWith(".") || name.contains("/");
        return Stream.concat(Stream.of(name), isPath ? IMPLIED.stream().map(name::concat) : Stream.of());
    }

    private static List<Path> usualPlaces(Path directory) {
        Path home = Path.of(System.getProperty("user.home"));
        Stream<Path> around = Stream.concat(nearby(directory), nearby(realPath(directory)));
        return Stream.concat(around, Stream.of(home, directory.getRoot())).distinct().toList();
    }

    /** Returns a directory and the three above it. */
    static Stream<Path> nearby(Path directory) {
        return Stream.iterate(directory, Objects::nonNull, Path::getParent).limit(LEVELS);
    }

    /** Takes each name in the first place that has it. */
    static List<Path> directories(List<Path> places, Collection<String> names) {
        return names.stream().sorted().flatMap(name -> places.stream().map(place -> place.resolve(name).normalize())
                .filter(Files::isDirectory).limit(1)).toList();
    }

    /** Empty files don't count, because those in {@code /proc} seem to be empty, and change all the time. */
    private static Optional<Path> find(List<Path> places, String name) {
        return places.stream().map(place -> place.resolve(name).normalize())
                .filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0).findFirst();
    }
}
