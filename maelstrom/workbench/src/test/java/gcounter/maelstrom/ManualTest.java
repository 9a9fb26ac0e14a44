package gcounter.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.base.CaseFormat;
import gcounter.maelstrom.results.TestResults;
import gcounter.testkit.SourceFile;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The lists in the workbench's manual agree with the code. */
class ManualTest {
    private static final String ROOT = "gcounter.maelstrom.";
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| (`[^|]*`) \\|");
    private static final Pattern NAME = Pattern.compile("`([^`]+)`");

    /** The names in the first column of the first table below a heading. */
    private static List<String> listed(String page, String heading) throws IOException {
        String rows = Files.readAllLines(Path.of("../doc", page)).stream()
                .dropWhile(line -> !line.equals(heading))
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .collect(Collectors.joining("\n"));
        return FIRST_CELL.matcher(rows).results().flatMap(cell -> NAME.matcher(cell.group(1)).results())
                .map(name -> name.group(1)).toList();
    }

    /** For each package of the workbench, the others that it uses. The names are those below the root. */
    private static Map<String, Set<String>> imports() throws IOException {
        Map<String, Set<String>> imports = new TreeMap<>();
        for (SourceFile source : SourceFile.of("maelstrom/workbench")) {
            Set<String> used = imports.computeIfAbsent(source.packageName().replace(ROOT, ""), name -> new TreeSet<>());
            source.uses().stream().filter(name -> name.startsWith(ROOT))
                    .forEach(name -> used.add(name.replace(ROOT, "")));
        }
        return imports;
    }

    @Test
    void eachPackageIsListedAndUsesOnlyThoseBelowIt() throws IOException {
        List<String> packages = listed("code.md", "## The workbench's packages");
        Map<String, Set<String>> imports = imports();

        assertThat(packages).containsExactlyInAnyOrderElementsOf(imports.keySet());
        imports.forEach((name, used) -> assertThat(used).as("the packages that %s uses", name)
                .isSubsetOf(packages.subList(packages.indexOf(name), packages.size())));
    }

    @Test
    void eachKeyOfTheResultsIsListed() throws IOException {
        Stream<String> keys = Stream.of(TestResults.class.getRecordComponents()).map(ManualTest::key);

        assertThat(listed("verdicts.md", "## The results")).containsExactlyInAnyOrderElementsOf(keys.toList());
    }

    private static String key(RecordComponent component) {
        JsonProperty named = component.getAccessor().getAnnotation(JsonProperty.class);
        return named != null ? named.value() : CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_HYPHEN, component.getName());
    }
}
