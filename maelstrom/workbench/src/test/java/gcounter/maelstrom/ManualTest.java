package gcounter.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cause.CauseKind;
import gcounter.testkit.SourceFile;
import java.io.IOException;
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

    /** The names in the first column of the table in which that column has this title. */
    private static List<String> listed(String page, String title) throws IOException {
        String rows = Files.readAllLines(Path.of("../doc", page)).stream()
                .dropWhile(line -> !line.startsWith("| " + title + " |"))
                .skip(1)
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
        List<String> packages = listed("code.md", "packages");
        Map<String, Set<String>> imports = imports();

        assertThat(packages).containsExactlyInAnyOrderElementsOf(imports.keySet());
        imports.forEach((name, used) -> assertThat(used).as("the packages that %s uses", name)
                .isSubsetOf(packages.subList(packages.indexOf(name), packages.size())));
    }

    @Test
    void theKindsOfCauseAreThoseOfTheResults() throws IOException {
        List<String> kinds = Stream.of(CauseKind.values()).map(CauseKind::toString).toList();

        assertThat(listed("verdicts.md", "`kind`")).containsExactlyInAnyOrderElementsOf(kinds);
    }
}
