package gcounter.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads the manual as the package ships it, so that a missing page shows as a broken link. */
class ManualIT {
    /** A relative link or an image: its file, and its heading. Either may be empty. */
    private static final Pattern LINK = Pattern.compile("(?:]\\(| src(?:set)?=\")([\\w./-]*)#?([\\w-]*)[)\"]");

    @Test
    void everyLinkHasItsTarget() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of(System.getProperty("package.zip")));
                Stream<Path> files = Files.walk(zip.getPath("/"))) {
            List<Path> pages = files.filter(file -> file.toString().endsWith(".md")).toList();

            assertThat(pages).anyMatch(page -> page.endsWith("doc/README.md"));
            assertThat(pages).flatExtracting(ManualIT::brokenLinks).isEmpty();
        }
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        Matcher link = LINK.matcher(Files.readString(page));
        while (link.find()) {
            String file = link.group(1);
            Path target = file.isEmpty() ? page : page.resolveSibling(file).normalize();
            if (!Files.exists(target) || !hasHeading(target, link.group(2))) {
                broken.add(page + ": " + link.group());
            }
        }
        return broken;
    }

    private static boolean hasHeading(Path page, String anchor) throws IOException {
        if (anchor.isEmpty()) {
            return true;
        }
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip().replace(' ', '-'))
                .anyMatch(anchor::equals);
    }
}
