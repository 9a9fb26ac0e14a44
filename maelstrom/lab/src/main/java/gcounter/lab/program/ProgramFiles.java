package gcounter.lab.program;

import com.google.common.collect.Sets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a program: the executable and, for a script, its {@link NamedFiles}. If it runs a project or names no
 * node, they include {@link ProjectFiles}, or else its programs on the {@code PATH}. Immutable.
 *
 * @param tools those that may find its node
 */
public record ProgramFiles(Path program, String script, Set<Path> files, Set<BuildTool> tools) {
    static final String SETTINGS = "\\.(?:json|ya?ml|toml|ini|conf|cfg|properties|env)";

    /** The jar of a module, as the launchers name it. */
    private static final Pattern JAR = Pattern.compile("([\\w-]+)/target/\\1-app\\.jar");
    private static final Pattern OF_A_JVM = Pattern.compile(".*\\.(?:jar|class|java)");
    private static final Pattern COMPILER = Pattern.compile("cc|gcc|g\\+\\+|clang.*|rustc|javac|kotlinc|tsc");
    /**
     * A command that no condition guards, and that makes a project the node. Go stamps the commit into a binary, so the
     * sources stand for that too.
     */
    private static final Pattern OF_A_PROJECT = Pattern.compile(
            "(?m)^(?![\\[\\s]|test |if |.*[;&] *(?:\\[|test )[^;\\n]*\\bgo build)(?:\\(|.*[;&] +)?"
            + "(?:(?:\\w+=\\S*|exec) +)*(?:go (?:build|install|run)|cargo run|npm (?:-\\S+ )*start)\\b");
    /** The JDK is a condition of its own. */
    private static final Pattern OF_THE_SYSTEM = Pattern.compile("(?:/usr)?/s?bin/.*|.*/java");

    /** @param program an existing file */
    public static ProgramFiles of(Path program) {
        return of(program, System.getenv());
    }

    static ProgramFiles of(Path program, Map<String, String> environment) {
        NamedFiles named = new NamedFiles();
        named.add(program);
        String script = code(program);
        if (!isLauncher(script)) {
            Stream<Path> onPath = onPath(commands(List.of(program)), environment);
            Stream<Path> computed = ComputedNames.programs(named, environment).stream();
            Stream.concat(onPath, computed).filter(file -> isLauncher(code(file))).forEach(named::add);
        }
        boolean namesNode = named.files().stream().anyMatch(file -> isNode(file) && !isInstalled(file, environment));
        if (namesNode && !OF_A_PROJECT.matcher(script).find()) {
            return new ProgramFiles(program, script, named.files(), Set.of());
        }

        List<String> commands = commands(named.files());
        Set<BuildTool> tools =
                commands.stream().flatMap(word -> BuildTool.ofCommand(word).stream()).collect(Collectors.toSet());
        Set<Path> files = new TreeSet<>();
        for (BuildTool tool : tools) {
            ProjectFiles project = new ProjectFiles(tool);
            named.directories().forEach(project::add);
            files.addAll(project.files());
        }
        if (files.isEmpty()) {
            onPath(commands, environment).forEach(named::add);
            return new ProgramFiles(program, script, named.files(), tools);
        }
        named.files().stream().filter(file -> !isCompiled(file)).forEach(files::add);
        return new ProgramFiles(program, script, files, tools);
    }

    /** Returns a program, and the scripts and settings among its arguments. */
    public static List<Path> withInputs(Path program, List<String> arguments) {
        Stream<Path> inputs = arguments.stream().map(word -> word.replaceFirst("^-[\\w-]+=", ""))
                .filter(word -> word.startsWith("/")).map(Path::of).filter(file -> isCode(file) || isSettings(file));
        return Stream.concat(Stream.of(program), inputs).toList();
    }

    /** Returns whether the program is a wrapper that may build its node when it starts. */
    public boolean mayBuild() {
        return commands(Sets.difference(files, ourScripts())).stream()
                .filter(word -> Interpreter.ofCommand(word).isEmpty())
                .anyMatch(word -> BuildTool.ofCommand(word).isPresent() || COMPILER.matcher(word).matches());
    }

    /** Returns the words of the scripts of the shell that could be commands. */
    private static List<String> commands(Collection<Path> files) {
        return files.stream().map(ScriptText::of).filter(ScriptText::isOfTheShell)
                .flatMap(script -> Stream.of(script.searchedCode().split("[\\s;|&\"'`(){}=]+|:-"))).distinct().toList();
    }

    private static Stream<Path> onPath(List<String> commands, Map<String, String> environment) {
        return commands.stream().filter(word -> word.matches("[\\w.-]+"))
                .flatMap(word -> SearchPath.find(word, environment).stream())
                .filter(file -> Files.isRegularFile(file) && !isInstalled(file, environment));
    }

    private static boolean isInstalled(Path file, Map<String, String> environment) {
        return OF_THE_SYSTEM.matcher(file.toString()).matches() || isTool(file, environment);
    }

    /** Returns whether a file is an interpreter or a build tool. Off the {@code PATH}, "node" may be the node. */
    static boolean isTool(Path file, Map<String, String> environment) {
        String name = file.getFileName().toString();
        boolean hasTheName = BuildTool.ofCommand(name).isPresent() || Interpreter.ofCommand(name).isPresent();
        return name.equals("node") ? SearchPath.find(name, environment).equals(Optional.of(file)) : hasTheName;
    }

    /** Returns whether a file may be the node itself. Our launcher stands for its jar, which need not be built. */
    private static boolean isNode(Path file) {
        ScriptText script = ScriptText.of(file);
        boolean isOfAJvm = OF_A_JVM.matcher(file.toString()).matches() || JAR.matcher(script.text()).find();
        return isOfAJvm || script.interpreter().isPresent() || isCompiled(file);
    }

    /** Settings may be executable too, as on a drive of Windows. */
    static boolean isCompiled(Path file) {
        return Files.isExecutable(file) && !isCode(file) && !isSettings(file);
    }

    private static String code(Path file) {
        return ScriptText.of(file).searchedCode();
    }

    /** Returns whether a file is code that an interpreter or a JVM may get as its argument. */
    public static boolean isCode(Path file) {
        return Files.isRegularFile(file) && (file.toString().endsWith(".jar") || ScriptText.of(file).isCode());
    }

    /** Returns whether a file has the extension of a program's settings. */
    private static boolean isSettings(Path file) {
        return Files.isRegularFile(file) && file.toString().matches(".*" + SETTINGS);
    }

    /** Returns whether the program is the launcher of our node or of a baseline. */
    boolean isOurLauncher() {
        return isLauncher(script);
    }

    static boolean isLauncher(String code) {
        return JAR.matcher(code).find() && reads(code, JvmOptions.LAUNCHER_VARIABLE);
    }

    /** Returns the modules that the program could import. A project has chosen its sources already. */
    public Set<Path> modulesBeside() {
        return files.stream().filter(_ -> tools.isEmpty()).flatMap(file -> Modules.beside(file).stream())
                .collect(Collectors.toSet());
    }

    /** Returns those of the files that are our launchers or their libraries. */
    public Set<Path> ourScripts() {
        return launchers().flatMap(launcher -> of(launcher).files.stream())
                .filter(file -> ScriptText.of(file).isCode()).collect(Collectors.toSet());
    }

    /** Returns those of the files that are the launchers of our node or of a baseline. */
    Stream<Path> launchers() {
        return files.stream().filter(file -> isLauncher(code(file)));
    }

    boolean wrapsOurLauncher() {
        return !isOurLauncher() && files.stream().anyMatch(file -> code(file).contains(JvmOptions.VARIANT_VARIABLE));
    }

    /** Whether the program is a script that reads an environment variable, and does not merely set it. */
    boolean reads(String variable) {
        return reads(script, variable);
    }

    private static boolean reads(String code, String variable) {
        return Pattern.compile("[${.\"']" + variable).matcher(code).find();
    }

    /** The modules whose jars the program runs, in the format of Maven's {@code -pl}; empty if there are none. */
    String modules() {
        return JAR.matcher(script).results().map(match -> match.group(1)).distinct().collect(Collectors.joining(","));
    }

    /** Returns the directories of the modules whose jars the program runs. A launcher's jar need not exist yet. */
    Stream<Path> moduleDirectories() {
        Stream<Path> jars = Stream.concat(files.stream(), launchers().flatMap(ProgramFiles::jarOf));
        return jars.filter(file -> JAR.matcher(file.toString()).find()).map(jar -> jar.getParent().getParent());
    }

    private static Stream<Path> jarOf(Path launcher) {
        Path home = NamedFiles.realPath(launcher).resolveSibling("..").normalize();
        return JAR.matcher(code(launcher)).results().map(jar -> home.resolve(jar.group()));
    }

    /** A hash of the contents of the readable files. It does not depend on the program's directory. */
    public String hash() {
        return FileHashes.of(files);
    }
}
