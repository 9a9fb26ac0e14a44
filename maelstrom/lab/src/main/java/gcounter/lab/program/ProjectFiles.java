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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the manifests and sources of a {@link BuildTool}'s projects, and the files that those embed or have as
 * settings. Only the tool knows which sources a node needs, so all count that may be a part of it. For one thread.
 */
final class ProjectFiles {
    /** A package of Java may be this deep. */
    private static final int LEVELS = 12;
    private static final Pattern NO_SOURCE = Pattern.compile(String.join("|",
            "node_modules|vendor|deps|venv|target|_build|coverage|benches",
            "(?:eslint|prettier|jest|vitest)\\.config\\..*", Modules.TEST.pattern()));
    /** A manifest names the projects that it needs by their paths, or leaves that to the workspace above it. */
    private static final Pattern DEPENDENCY = Pattern.compile("\\.\\./[\\w./-]*|\\bworkspace\\b");
    private static final Pattern SETTINGS = Pattern.compile("(?<![\\w./-])[\\w./-]*" + ProgramFiles.SETTINGS + "\\b");
    /** The paths that Go or Rust compiles into a program. Those of Go may be directories or have wildcards. */
    private static final Pattern EMBEDDED =
            Pattern.compile("(?<=//go:embed )[\\w./*\"` :-]+|(?<=(?<!doc = )include_(?:str|bytes)!\\(\")[\\w./-]+");
    private static final Pattern RELATIVE_IMPORT = Pattern.compile("require\\([\"']\\.[./]+[\\w/-]+(?=[\"'])");

    private final BuildTool tool;
    private final Set<Path> projects = new HashSet<>();
    private final Set<Path> files = new TreeSet<>();

    ProjectFiles(BuildTool tool) {
        this.tool = tool;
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
            ScriptText text = ScriptText.of(source);
            files.add(source);
            files.addAll(settings(text, List.of(project, source.getParent())));
            files.addAll(embedded(text, source.getParent()));
        }
        tool.manifests(project).flatMap(manifest -> DEPENDENCY.matcher(ScriptText.of(manifest).text()).results())
                .map(name -> project.resolve(name.group().equals("workspace") ? ".." : name.group()))
                .forEach(this::add);
    }

    private Stream<Path> sources(File directory, int levels) {
        return Modules.list(directory).filter(entry -> !NO_SOURCE.matcher(entry.getName()).matches()).flatMap(entry -> {
            if (entry.isFile()) {
                return Stream.of(entry.toPath()).filter(tool::isSource);
            }
            return levels > 1 ? sources(entry, levels - 1) : Stream.empty();
        });
    }

    private static List<Path> embedded(ScriptText source, Path directory) {
        return EMBEDDED.matcher(source.text()).results()
                .flatMap(paths -> Stream.of(paths.group().replace("all:", "").split("[\"` ]+")))
                .filter(path -> !path.isEmpty()).flatMap(path -> matching(directory.resolve(path).normalize()))
                .flatMap(entry -> Streams.stream(MoreFiles.fileTraverser().breadthFirst(entry)))
                .filter(Files::isRegularFile).toList();
    }

    /** Returns the files and directories that a path with wildcards stands for. */
    private static Stream<Path> matching(Path pattern) {
        if (!pattern.toString().contains("*")) {
            return Stream.of(pattern);
        }
        PathMatcher name = pattern.getFileSystem().getPathMatcher("glob:" + pattern.getFileName());
        return matching(pattern.getParent()).flatMap(one -> Stream.ofNullable(one.toFile().listFiles()))
                .flatMap(Stream::of).map(File::toPath).filter(entry -> name.matches(entry.getFileName()));
    }

    private static List<Path> settings(ScriptText source, List<Path> places) {
        String code = RELATIVE_IMPORT.matcher(source.searchedCode()).replaceAll("$0.json");
        String inputs = SETTINGS.matcher(code).find() || code.contains("dotenv") ? ScriptOutput.inputs(code) : "";
        return SETTINGS.matcher(inputs).results()
                .flatMap(name -> places.stream().map(place -> place.resolve(name.group()).normalize()))
                .filter(Files::isRegularFile).toList();
    }
}
