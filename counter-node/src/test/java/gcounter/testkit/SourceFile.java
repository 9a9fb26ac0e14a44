package gcounter.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Java file of the product, for tests of the layout.
 *
 * @param module the module's directory
 * @param uses   the other packages of the product whose types the file imports or names in full
 */
public record SourceFile(String module, String packageName, String type, Set<String> uses) {
    private static final Pattern COMMENT_OR_STRING =
            Pattern.compile("(?s)\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\\\n])*+\"|/\\*.*?\\*/|//[^\\n]*");
    private static final Pattern QUALIFIED_TYPE = Pattern.compile("(gcounter(?:\\.[a-z0-9]+)+)\\.[A-Z]");

    /** Reads the main code of modules, each given by its directory. */
    public static List<SourceFile> of(String... modules) throws IOException {
        List<SourceFile> sources = new ArrayList<>();
        for (String module : modules) {
            Path root = Repository.path(module + "/src/main/java");
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    sources.add(read(module, root, file));
                }
            }
        }
        return sources;
    }

    private static SourceFile read(String module, Path root, Path file) throws IOException {
        String packageName = root.relativize(file.getParent()).toString().replace('/', '.');
        String type = file.getFileName().toString().replace(".java", "");
        String code = COMMENT_OR_STRING.matcher(Files.readString(file)).replaceAll("");
        Set<String> uses = QUALIFIED_TYPE.matcher(code).results().map(found -> found.group(1))
                .filter(used -> !used.equals(packageName)).collect(Collectors.toSet());
        return new SourceFile(module, packageName, type, uses);
    }

    /** Returns the qualified name of the file's type. */
    @Override
    public String toString() {
        return packageName + "." + type;
    }
}
