package gcounter.lab.program;

import com.google.common.io.MoreFiles;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the manifests and sources of a {@link BuildTool}'s projects, and the settings that those sources name. Only
 * the tool knows which sources a node needs, so all count that may be a part of it. For one thread.
 */
final class ProjectFiles {
    /** A package of Java may be this deep. */
    private static final int LEVELS = 12;
    private static final Pattern NO_SOURCE = Pattern.compile(String.join("|",
            "\\..*|node_modules|vendor|deps|venv|target|_build|coverage|benches",
            "(?:eslint|prettier|jest|vitest)\\.config\\..*", Modules.TEST.pattern()));
    /** Go and Rust keep the programs of a project in such a directory. */
    private static final Set<String> OF_PROGRAMS = Set.of("cmd", "bin", "examples");
    private static final Pattern MAIN = Pattern.compile("\\b(?:func|fn) main\\(");
    /** A manifest names the projects that it needs by their paths, or leaves that to the workspace above it. */
    private static final Pattern DEPENDENCY = Pattern.compile("\\.\\./[\\w./-]*|\\bworkspace\\b");
    private static final Pattern SETTINGS = Pattern.compile("(?<![\\w./-])[\\w./-]*" + ProgramFiles.SETTINGS + "\\b");
    private static final Pattern RELATIVE_IMPORT = Pattern.compile("require\\([\"']\\.[./]+[\\w/-]+(?=[\"'])");

    private final BuildTool tool;
    private final Set<String> words;
    private final Set<Path> projects = new HashSet<>();
    private final Set<Path> files = new TreeSet<>();

    /** @param words those of the wrapper, which may choose one of a project's programs */
    ProjectFiles(BuildTool tool, Set<String> words) {
        this.tool = tool;
        this.words = words;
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
        boolean hasChoice = OF_PROGRAMS.contains(directory.getName()) && all.stream().anyMatch(this::isNamed);
        return hasChoice ? all.stream().filter(entry -> isNamed(entry) || !isProgram(entry)).toList() : all;
    }

    private boolean isNamed(File entry) {
        return words.contains(MoreFiles.getNameWithoutExtension(entry.toPath()));
    }

    private boolean isProgram(File entry) {
        Stream<Path> own = entry.isFile() ? Stream.of(entry.toPath()) : sources(entry, 1);
        return own.anyMatch(source -> MAIN.matcher(ScriptText.of(source).code()).find());
    }

    private static Stream<Path> settings(Path source, Path project) {
        String code = RELATIVE_IMPORT.matcher(ScriptText.of(source).searchedCode()).replaceAll("$0.json");
        String inputs = SETTINGS.matcher(code).find() || code.contains("dotenv") ? ScriptOutput.inputs(code) : "";
        return SETTINGS.matcher(inputs).results().map(MatchResult::group)
                .flatMap(name -> Stream.of(project.resolve(name), source.resolveSibling(name)))
                .map(Path::normalize).filter(Files::isRegularFile);
    }
}
