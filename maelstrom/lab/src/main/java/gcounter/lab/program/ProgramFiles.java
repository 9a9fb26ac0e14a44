package gcounter.lab.program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a program: the executable and, for a script, the files and {@link Modules} that it names, such as
 * {@code "$home/target/node.jar"}, and those that these name in turn. Paths are looked up in the script's directory,
 * the three above it, the user's home, the root, and the directories that the script names. Notes and
 * {@link ScriptOutput} don't count. Immutable.
 */
public record ProgramFiles(Path program, String script, Set<Path> files) {
    private static final int LEVELS = 4;
    /** Each test searches its program several times, and a search of a megabyte takes a second or two. */
    private static final int LARGEST_SEARCHED = 1 << 20;
    /** The jar of a module, as the launchers name it. */
    private static final Pattern JAR = Pattern.compile("([\\w-]+)/target/\\1-app\\.jar");
    /** A relative import leaves out the extension. */
    private static final List<String> IMPLIED = List.of(".js", ".json", ".rb");
    /** A script may also name its logs, notes, the script that builds it, and the JDK, which is a condition. */
    private static final Pattern NO_PART = Pattern.compile(
            "(?i).*\\.(?:log|pid|lock|md|markdown|rst|adoc|org)|.*(?:notes?|readme|todo)\\.txt|\\.mvn/.*|bin/java"
            + "|.*/\\."); // the start of sed's s/.*/
    private static final Pattern SETTINGS = Pattern.compile(".*\\.(?:json|ya?ml|toml|ini|conf|cfg|properties|env)");
    /** A path, and the variable that it may begin with. The last alternative is a name such as {@code .env}. */
    private static final Pattern NAME = Pattern.compile(
            "(?:" + ShellPaths.VARIABLE + "/)?(?<path>(?:[\\w.-]+/)+[\\w.-]+|[\\w.-]+\\.\\w+|(?<=[\"'/ =])\\.[\\w-]+)");
    /** The last part of a path, if it has no extension. It counts if it is a program. */
    private static final Pattern BARE_NAME = Pattern.compile("(?<=/)[\\w-]+(?![\\w./-])");

    /** @param program an existing file */
    public static ProgramFiles of(Path program) {
        return of(program, System.getenv());
    }

    static ProgramFiles of(Path program, Map<String, String> environment) {
        Set<Path> files = new TreeSet<>(Set.of(program.toAbsolutePath()));
        addNamed(files, program, List.of());
        String code = code(program);
        if (!isLauncher(program)) {
            launchersOnPath(code, environment).forEach(launcher -> files.addAll(of(launcher).files));
        }
        return new ProgramFiles(program, code, files);
    }

    /** Other programs on the {@code PATH} don't count, because they may be tools such as npm. */
    private static Stream<Path> launchersOnPath(String code, Map<String, String> environment) {
        return Stream.of(code.split("[\\s;|&]+")).filter(word -> word.matches("[\\w-]+")).distinct()
                .flatMap(word -> SearchPath.find(word, environment).stream()).filter(Files::isRegularFile)
                .filter(ProgramFiles::isLauncher);
    }

    private static String code(Path file) {
        ScriptText script = ScriptText.of(file);
        return script.text().length() <= LARGEST_SEARCHED ? script.code() : "";
    }

    /** @param inherited the directories in which the scripts that have led here look for modules */
    private static void addNamed(Set<Path> files, Path script, List<Path> inherited) {
        String code = code(script);
        String inputs = ScriptOutput.remove(code).replace("dotenv", "dotenv '.env'"); // that library implies the name
        Path directory = script.toAbsolutePath().getParent();
        List<Path> usual = usualPlaces(directory);
        List<String> names = NAME.matcher(inputs).results()
                .filter(name -> !NO_PART.matcher(name.group("path")).matches())
                .map(name -> expand(name, code, usual)).distinct().flatMap(ProgramFiles::spellings).toList();

        // A script may keep a directory in a variable, or change to it.
        List<Path> paths = directories(usual, names);
        Set<String> words = Modules.words(code);
        List<Path> beside = directories(List.of(directory), words);
        List<Path> places = Stream.of(usual, paths, beside).flatMap(List::stream).toList();
        List<Path> quoted = directories(List.of(directory, directory.resolve("..")), words).stream()
                .filter(one -> one.getNameCount() > 0 && isQuoted(one.getFileName(), code)).toList();
        List<Path> roots =
                Stream.of(List.of(directory), paths, quoted, inherited).flatMap(List::stream).distinct().toList();

        List<Path> named = new ArrayList<>(Modules.imported(script, code, roots));
        named.addAll(Modules.onClassPath(code, places));
        names.forEach(name -> find(places, name).ifPresent(named::add));
        BARE_NAME.matcher(inputs).results()
                .forEach(name -> find(roots, name.group()).filter(Files::isExecutable).ifPresent(named::add));
        if (Files.isSymbolicLink(script)) { // its files are beside its target
            named.add(directory.resolve(target(script)).normalize());
        }
        for (Path file : named) {
            if (files.add(file)) {
                addNamed(files, file, roots);
            }
        }
    }

    /** Returns a path within the directory that its variable holds, if that is known and has such a file. */
    private static String expand(MatchResult name, String code, List<Path> usual) {
        if (name.group("variable") == null) {
            return name.group("path");
        }
        return new ShellPaths(code).candidates(name).filter(path -> find(usual, path).isPresent()).findFirst()
                .orElse(name.group("path"));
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
        return Stream.concat(Stream.of(name), name.startsWith(".") ? IMPLIED.stream().map(name::concat) : Stream.of());
    }

    private static List<Path> usualPlaces(Path directory) {
        Stream<Path> nearby = Stream.iterate(directory, Objects::nonNull, Path::getParent).limit(LEVELS);
        return Stream.concat(nearby, Stream.of(Path.of(System.getProperty("user.home")), directory.getRoot())).toList();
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

    /** Returns whether a file is code that an interpreter or a JVM may get as its argument. */
    public static boolean isCode(Path file) {
        return Files.isRegularFile(file) && (file.toString().endsWith(".jar") || ScriptText.of(file).isCode());
    }

    /** Returns whether a file has the extension of a program's settings. */
    public static boolean isSettings(Path file) {
        return Files.isRegularFile(file) && SETTINGS.matcher(file.toString()).matches();
    }

    /** Returns whether the program is the launcher of our node or of a baseline. */
    boolean isOurLauncher() {
        return !modules().isEmpty() && reads(JvmOptions.LAUNCHER_VARIABLE);
    }

    private static boolean isLauncher(Path file) {
        return new ProgramFiles(file, code(file), Set.of()).isOurLauncher();
    }

    /** Returns those of the files that are our launchers or their libraries. */
    public Set<Path> ourScripts() {
        return files.stream().filter(ProgramFiles::isLauncher)
                .flatMap(launcher -> of(launcher).files.stream()).filter(file -> ScriptText.of(file).isCode())
                .collect(Collectors.toSet());
    }

    boolean wrapsOurLauncher() {
        return !isOurLauncher() && files.stream().anyMatch(file -> code(file).contains(JvmOptions.VARIANT_VARIABLE));
    }

    /** Whether the program is a script that reads an environment variable, and does not merely set it. */
    boolean reads(String variable) {
        return Pattern.compile("[${.\"']" + variable).matcher(script).find();
    }

    /** The modules whose jars the program runs, in the format of Maven's {@code -pl}; empty if there are none. */
    String modules() {
        return JAR.matcher(script).results().map(match -> match.group(1)).distinct().collect(Collectors.joining(","));
    }

    /** Returns the jars among the files that a clone builds. */
    List<Path> builtJars() {
        return files.stream().filter(file -> JAR.matcher(file.toString()).find()).toList();
    }

    /** A hash of the contents of the readable files. It does not depend on the program's directory. */
    public String hash() {
        return FileHashes.of(files);
    }
}
