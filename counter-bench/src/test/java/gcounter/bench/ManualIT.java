package gcounter.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Release;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Reads the manual as the package ships it, so that a missing page shows as a broken link. */
class ManualIT {
    /** A relative link or an image: its file, and its heading. Either may be empty. */
    private static final Pattern LINK = Pattern.compile("(?:]\\(| src(?:set)?=\")([\\w./-]*)#?([\\w-]*)[)\"]");
    private static final Pattern FLAG = Pattern.compile("(?<![\\w-])--[a-z][\\w-]*");
    /** The blocks of the daemon's pages are full of other programs' flags. {@code ClusterPageIT} runs them. */
    private static final Pattern BLOCK = Pattern.compile("(?s)```.*?```");
    /** Those of etcd, etcdctl and git. */
    private static final Set<String> FOREIGN_FLAGS = Set.of("--auto-compaction", "--auto-compaction-retention",
            "--data-dir", "--endpoints", "--initial-cluster-token", "--max-request-bytes", "--peer-cert-file",
            "--peer-key-file", "--peer-trusted-ca-file", "--quota-backend-bytes", "--no-checkout");

    @AutoClose
    private final FileSystem zip = FileSystems.newFileSystem(Path.of(System.getProperty("package.zip")));

    ManualIT() throws IOException {}

    @Test
    void everyLinkHasItsTarget() throws IOException {
        assertThat(pages()).flatExtracting(ManualIT::brokenLinks).isEmpty();
    }

    /** {@code FlagsContract} holds {@code flags.txt} to the programs. */
    @Test
    void everyFlagExists() throws IOException {
        Set<String> known = flagsIn(Files.readString(Release.offered("flags.txt")));
        known.addAll(FOREIGN_FLAGS);

        assertThat(pages()).allSatisfy(page -> {
            String text = Files.readString(page);
            String checked = page.toString().contains("/daemon/") ? BLOCK.matcher(text).replaceAll("") : text;
            assertThat(flagsIn(checked)).filteredOn(flag -> !known.contains(flag)).as("unknown flags").isEmpty();
        });
    }

    private List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(zip.getPath("/"))) {
            List<Path> pages = files.filter(file -> file.toString().endsWith(".md")).toList();

            assertThat(pages).anyMatch(page -> page.endsWith("doc/README.md"));
            return pages;
        }
    }

    private static Set<String> flagsIn(String text) {
        return FLAG.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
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
