package gcounter.lab.program;

import com.google.common.io.MoreFiles;
import java.io.File;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the modules that a script may import: the files of its kind beside it, and in those directories beside it that
 * it names. A script of the shell has none, because it names each of its libraries by a path. Stateless.
 */
public final class Modules {
    /** The extension of the modules, by the interpreter. */
    private static final Map<String, String> LANGUAGES =
            Map.of("python", "py", "ruby", "rb", "node", "js", "perl", "pm");
    private static final int PACKAGE_LEVELS = 3;

    private Modules() {}

    /** Returns none if the file is not a script. */
    public static Set<Path> of(Path file) {
        String script = ProgramFiles.script(file);
        Set<String> kinds = kinds(file, script.lines().findFirst().orElse(""));
        if (kinds.isEmpty()) {
            return Set.of();
        }
        Set<String> words = Set.copyOf(List.of(script.split("[^\\w-]+")));
        Set<Path> modules = new TreeSet<>();
        for (File beside : list(file.toAbsolutePath().getParent().toFile())) {
            collect(beside, words.contains(beside.getName()) ? PACKAGE_LEVELS : 0, kinds, modules);
        }
        return modules;
    }

    /** @param shebang the first line; empty if the file has none, as when a wrapper starts its interpreter */
    private static Set<String> kinds(Path file, String shebang) {
        Set<String> kinds = new HashSet<>();
        String extension = MoreFiles.getFileExtension(file);
        if (!shebang.isEmpty() || LANGUAGES.containsValue(extension)) {
            kinds.add(extension);
        }
        LANGUAGES.keySet().stream().filter(shebang::contains).map(LANGUAGES::get).forEach(kinds::add);
        kinds.removeAll(Set.of("", "sh"));
        return kinds;
    }

    private static void collect(File file, int levels, Set<String> kinds, Set<Path> modules) {
        if (file.isFile() && kinds.contains(MoreFiles.getFileExtension(file.toPath()))) {
            modules.add(file.toPath());
        } else if (levels > 0) {
            list(file).forEach(inner -> collect(inner, levels - 1, kinds, modules));
        }
    }

    /** Leaves out hidden files, such as those of editors. */
    private static List<File> list(File directory) {
        File[] files = directory.listFiles(file -> !file.isHidden());
        return files == null ? List.of() : List.of(files);
    }
}
