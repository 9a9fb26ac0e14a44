package gcounter.bench.published;

import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads the figures in a page's sentences, so that a test holds them to the raw data and leaves the words free. */
final class Prose {
    private static final Pattern NUMBER = Pattern.compile("\\d+(?:[.,]\\d+)*");

    private Prose() {
    }

    /** Returns the README's numbers as they are written, in their order. */
    static List<String> numbersOfTheReadme() throws IOException {
        String readme = Files.readString(Repository.path("README.md"));
        return NUMBER.matcher(readme).results().map(MatchResult::group).toList();
    }

    static String rounded(double figure, int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "f", figure);
    }
}
