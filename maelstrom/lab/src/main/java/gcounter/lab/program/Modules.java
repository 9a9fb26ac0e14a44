package gcounter.lab.program;

import com.google.common.io.MoreFiles;
import java.io.File;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the modules that a script may import: the files of its kind beside it, and in those directories beside it that
 * it imports. A script of the shell names its libraries by their paths, so it has modules only if it runs
 * {@code python -m}, or gives Java a class path. Stateless.
 */
final class Modules {
    /** The name of a file or a directory with tests. */
    static final Pattern TEST =
            Pattern.compile("tests?(?:\\.\\w+)?|__tests__|test_.*|conftest\\.py|.*(?:[._]test|[._]spec|Test)\\.\\w+");

    private static final int PACKAGE_LEVELS = 3;
    private static final int JAVA_LEVELS = 8;
    /** A statement that may load a module. Elsewhere, a variable could have the name of an unrelated file. */
    private static final Pattern IMPORT = Pattern.compile(
            "(?m)^(?=.*(?:import|require(?!d)|\\b(?:from|use|load)\\b| -m ))(?:import \\([^)]*|\\\\\\R|.)*+");
    private static final Pattern CLASS_PATH =
            Pattern.compile("(?:\\s-cp\\s+|-class-?path[\\s=]+|CLASSPATH=)((?:\\$\\([^)]*\\)|\\S)++)");
    /** The quotation marks in an entry of a class path, the directory that it computes, and a wildcard. */
    private static final Pattern NO_PATH = Pattern.compile("\\$(?:\\([^)]*\\)|\\{?\\w+}?)[\"']?/|[\"'*]");

    private Modules() {}

    /** Returns the files of a script's kind beside it, apart from tests; none if it is not a script. */
    static Set<Path> beside(Path script) {
        Predicate<File> isNoTest = file -> !TEST.matcher(file.getName()).matches();
        return find(ScriptText.of(script).kinds(), List.of(script.toAbsolutePath().getParent()), isNoTest, 0);
    }

    /**
     * Returns the modules whose names are in the imports of a script, and those in directories with such names.
     *
     * @param ownKinds the extensions of the script's kind
     * @param roots the directories to search
     */
    static Set<Path> imported(Set<String> ownKinds, String code, List<Path> roots) {
        Set<String> words =
                words(IMPORT.matcher(code).results().map(MatchResult::group).collect(Collectors.joining(" ")));
        Set<String> kinds = new HashSet<>(ownKinds);
        if (words.contains("-m") && code.contains("python")) {
            kinds.add("py");
        }
        Set<String> names = kinds.contains("java") ? words(code) : words; // Java imports no class of its own package
        Predicate<File> isNamed = file -> names.contains(MoreFiles.getNameWithoutExtension(file.toPath()));
        return find(kinds, roots, isNamed, PACKAGE_LEVELS);
    }

    /** Returns the classes and jars in the directories of a script's class paths, each in the first place that fits. */
    static Set<Path> onClassPath(String code, List<Path> places) {
        List<String> entries = CLASS_PATH.matcher(code).results()
                .flatMap(path -> Stream.of(NO_PATH.matcher(path.group(1)).replaceAll("").split(":", -1)))
                .filter(entry -> entry.matches("[\\w./-]+")).toList();
        return find(Set.of("class", "jar"), NamedFiles.directories(places, entries), _ -> true, JAVA_LEVELS);
    }

    /** Returns the words that could name a module or a directory. */
    static Set<String> words(String code) {
        return Set.copyOf(List.of(code.split("[^\\w-]+")));
    }

    private static Set<Path> find(Set<String> kinds, List<Path> roots, Predicate<File> isWanted, int levels) {
        Set<Path> modules = new TreeSet<>();
        if (!kinds.isEmpty()) {
            roots.stream().flatMap(root -> list(root.toFile())).filter(isWanted)
                    .forEach(file -> collect(file, levels, kinds, modules));
        }
        return modules;
    }

    private static void collect(File file, int levels, Set<String> kinds, Set<Path> modules) {
        if (file.isFile() && kinds.contains(MoreFiles.getFileExtension(file.toPath()))) {
            modules.add(file.toPath());
        } else if (levels > 0) {
            list(file).forEach(inner -> collect(inner, levels - 1, kinds, modules));
        }
    }

    /** Leaves out hidden files, such as those of editors. */
    static Stream<File> list(File directory) {
        return Stream.ofNullable(directory.listFiles(file -> !file.isHidden())).flatMap(Stream::of);
    }
}
