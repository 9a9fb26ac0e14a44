package gcounter.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.base.CaseFormat;
import gcounter.maelstrom.results.TestResults;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The lists in the workbench's manual agree with the code. */
class ManualTest {
    private static final List<Path> SOURCES = List.of(Path.of("src/main/java/gcounter/maelstrom"),
            Path.of("../services/src/main/java/gcounter/maelstrom"));
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| (`[^|]*`) \\|");
    private static final Pattern NAME = Pattern.compile("`([^`]+)`");
    private static final Pattern IMPORT =
            Pattern.compile("(?m)^import (?:static )?gcounter\\.maelstrom\\.([a-z.]+)\\.[A-Z]");

    /** The names in the first column of the first table below a heading. */
    private static List<String> listed(String page, String heading) throws IOException {
        String text = Files.readString(Path.of("../doc", page));
        int table = text.indexOf("\n|", text.indexOf(heading));
        String rows = text.substring(table, text.indexOf("|\n\n", table));
        return FIRST_CELL.matcher(rows).results().flatMap(cell -> NAME.matcher(cell.group(1)).results())
                .map(name -> name.group(1)).toList();
    }

    /** For each package of the workbench and the services, the packages that it imports. */
    private static Map<String, Set<String>> imports() throws IOException {
        Map<String, Set<String>> imports = new TreeMap<>();
        for (Path root : SOURCES) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String name = root.relativize(file.getParent()).toString().replace(File.separatorChar, '.');
                    Set<String> used = imports.computeIfAbsent(name, added -> new TreeSet<>());
                    IMPORT.matcher(Files.readString(file)).results().forEach(found -> used.add(found.group(1)));
                }
            }
        }
        return imports;
    }

    @Test
    void eachPackageIsListedAndUsesOnlyThoseBelowIt() throws IOException {
        List<String> packages = listed("code.md", "## The packages");
        Map<String, Set<String>> imports = imports();

        assertThat(packages).containsExactlyInAnyOrderElementsOf(imports.keySet());
        imports.forEach((name, used) -> assertThat(used).as("the packages that %s uses", name)
                .isSubsetOf(packages.subList(packages.indexOf(name), packages.size())));
    }

    @Test
    void eachKeyOfTheResultsIsListed() throws IOException {
        Stream<String> keys = Stream.of(TestResults.class.getRecordComponents()).map(ManualTest::key);

        assertThat(listed("files.md", "## The results")).containsExactlyInAnyOrderElementsOf(keys.toList());
    }

    private static String key(RecordComponent component) {
        JsonProperty named = component.getAccessor().getAnnotation(JsonProperty.class);
        return named != null ? named.value() : CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_HYPHEN, component.getName());
    }
}
