package gcounter.lab.program;

import com.google.common.collect.Streams;
import com.google.common.io.MoreFiles;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the manifests and sources of a {@link BuildTool}'s projects, and the files that those embed or have as
 * settings. Only the tool knows which sources a node needs, so all count that may be a part of it. For one thread.
 */
final class ProjectFiles {
    /** A package of Java may be this deep. */
    private static final int LEVELS = 12;
    private static final Pattern NO_SOURCE = Pattern.compile(String.join("|",
            "\\..*|node_modules|vendor|deps|venv|target|_build|coverage|benches",
            "(?:eslint|prettier|jest|vitest)\\.config\\..*", Modules.TEST.pattern()));
    /** Matches the arguments of a command that builds. */
    private static final Pattern BUILD =
            Pattern.compile("(?<=\\b(?:go|cargo) (?:run|build|install))(?:\\\\\\n|[^;&|\\n])*+");
    /** The arguments that choose a program: Cargo's by its name, and Go's by its path. */
    private static final Pattern TARGET =
            Pattern.compile("(?<=--(?:bin|example)[ =])[\\w-]+|(?<=\\s)(?<!-o )(?!-)\\S*(?:/\\S+|\\.go\\b)");
    private static final Pattern MAIN = Pattern.compile("\\b(?:func|fn) main\\(");
    /** A manifest names the projects that it needs by their paths, or leaves that to the workspace above it. */
    private static final Pattern DEPENDENCY = Pattern.compile("\\.\\./[\\w./-]*|\\bworkspace\\b");
    private static final Pattern SETTINGS = Pattern.compile("(?<![\\w./-])[\\w./-]*" + ProgramFiles.SETTINGS + "\\b");
    /** The paths that Go or Rust compiles into a program. Those of Go may be directories or have wildcards. */
    private static final Pattern EMBEDDED =
            Pattern.compile("(?<=//go:embed )[\\w./*\" :-]+|(?<=(?<!doc = )include_(?:str|bytes)!\\(\")[\\w./-]+");
    private static final Pattern RELATIVE_IMPORT = Pattern.compile("require\\([\"']\\.[./]+[\\w/-]+(?=[\"'])");

    private final BuildTool tool;
    private final Set<String> targets;
    private final Set<Path> projects = new HashSet<>();
    private final Set<Path> files = new TreeSet<>();

    /** @param commands the code of the wrapper */
    ProjectFiles(BuildTool tool, String commands) {
        this.tool = tool;
        List<String> builds = BUILD.matcher(commands).results().map(MatchResult::group).toList();
        String arguments = builds.size() == 1 ? builds.getFirst() : ""; // another may run a generator
        this.targets = TARGET.matcher(arguments).results().flatMap(target -> Modules.words(target.group()).stream())
                .collect(Collectors.toSet());
    }

    Set<Path> files() {
        return files;
    }

    /** Adds the project that a directory belongs to, if there is one. */
    void add(Path directory) {
        Path home = Path.of(System.getProperty("user.home")); // a manifest there is a stray one
        NamedFiles.nearby(directory.normalize()).filter(one -> tool.manifests(one).findAny().isPresent()).findFirst()
                .filter(project -> !project.equals(home)).ifPresent(this::addProject);
    }

    private void addProject(Path project) {
        if (!projects.add(project)) {
            return;
        }
        for (Path source : sources(project.toFile(), LEVELS).toList()) {
            files.add(source);
            settings(source, project).forEach(files::add);
            embedded(source).forEach(files::add);
        }
        tool.manifests(project).flatMap(manifest -> DEPENDENCY.matcher(ScriptText.of(manifest).text()).results())
                .map(name -> project.resolve(name.group().equals("workspace") ? ".." : name.group()))
                .forEach(this::add);
    }

    private Stream<Path> sources(File directory, int levels) {
        return entries(directory).stream().flatMap(entry -> {
            if (entry.isFile()) {
                return Stream.of(entry.toPath()).filter(tool::isSource);
            }
            return levels > 1 ? sources(entry, levels - 1) : Stream.empty();
        });
    }

    private List<File> entries(File directory) {
        File[] listed = directory.listFiles((_, name) -> !NO_SOURCE.matcher(name).matches());
        List<File> all = listed == null ? List.of() : List.of(listed);
        boolean hasChoice = all.stream().anyMatch(entry -> isNamed(entry) && isProgram(entry));
        return hasChoice ? all.stream().filter(entry -> isNamed(entry) || !isProgram(entry)).toList() : all;
    }

    private boolean isNamed(File entry) {
        return targets.contains(MoreFiles.getNameWithoutExtension(entry.toPath()));
    }

    /** Only one of a project's programs is the node. Cargo's {@code src} and {@code build.rs} belong to each. */
    private static boolean isProgram(File entry) {
        File[] own = entry.isFile() ? new File[] {entry} : entry.listFiles(File::isFile);
        return !Set.of("src", "build.rs").contains(entry.getName()) && Stream.ofNullable(own).flatMap(Stream::of)
                .filter(file -> file.getName().matches(".*\\.(?:go|rs)"))
                .anyMatch(file -> MAIN.matcher(ScriptText.of(file.toPath()).code()).find());
    }

    private static Stream<Path> embedded(Path source) {
        return EMBEDDED.matcher(ScriptText.of(source).text()).results()
                .flatMap(paths -> Stream.of(paths.group().replace("all:", "").split("[\" ]+")))
                .filter(path -> !path.isEmpty()).map(path -> source.resolveSibling(path).normalize())
                .flatMap(ProjectFiles::matching);
    }

    /** Returns the files that a path with wildcards in its last name stands for, and those below them. */
    private static Stream<Path> matching(Path pattern) {
        PathMatcher name = pattern.getFileSystem().getPathMatcher("glob:" + pattern.getFileName());
        return Stream.ofNullable(pattern.resolveSibling("").toFile().listFiles()).flatMap(Stream::of).map(File::toPath)
                .filter(entry -> name.matches(entry.getFileName()))
                .flatMap(entry -> Streams.stream(MoreFiles.fileTraverser().breadthFirst(entry)))
                .filter(Files::isRegularFile);
    }

    private static Stream<Path> settings(Path source, Path project) {
        String code = RELATIVE_IMPORT.matcher(ScriptText.of(source).searchedCode()).replaceAll("$0.json");
        String inputs = SETTINGS.matcher(code).find() || code.contains("dotenv") ? ScriptOutput.inputs(code) : "";
        return SETTINGS.matcher(inputs).results().map(MatchResult::group)
                .flatMap(name -> Stream.of(project.resolve(name), source.resolveSibling(name)))
                .map(Path::normalize).filter(Files::isRegularFile);
    }
}
