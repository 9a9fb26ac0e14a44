package gcounter.lab.program;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a small file, which may be a script or one of its libraries. Immutable.
 *
 * @param text empty if the file is large or unreadable
 */
record Script(String extension, String text) {
    private static final int LARGEST = 1 << 16;
    private static final Set<String> OF_THE_SHELL = Set.of("sh", "bash", "env");

    private static final String LONG_STRING = "(?>(?s:\"\"\".*?\"\"\"|'''.*?'''))";
    private static final String STRING =
            LONG_STRING + "|\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)*+'";
    /** Matches comments and docstrings. Other strings match too, so that nothing in them starts a comment. */
    private static final Pattern HASH_COMMENT = Pattern.compile(
            "(?m)^[ \\t]*r?" + LONG_STRING + "(?=[ \\t]*$)|(?<!\\S)#(?!\\{).*|(?<kept>" + STRING + ")");
    private static final Pattern SLASH_COMMENT =
            Pattern.compile("\\A#!.*|(?<!\\S)//.*|(?s:/\\*[*\\s].*?\\*/)|(?<kept>" + STRING + "|`[^`]*+`)");
    /** The word between two strings belongs to them, as in {@code f"{environ["DELAY"]}"}. */
    private static final Pattern STRINGS = Pattern.compile("(?:" + STRING + ")(?:\\w++(?=[\"']))?");
    /** A word of the shell that is no path, flag or variable. It may be a default, as in {@code ${PY:-python3}}. */
    private static final Pattern COMMAND = Pattern.compile("(?<![\\w./$]|\\$\\{|[^:]-)\\w[\\w.-]*+(?![=/])");
    /** A use of the environment that does not spell out the variable's name. */
    private static final Pattern INDIRECT = Pattern.compile("\\b(?:environ|getenv)\\b(?!(?:\\.get)?[\\[(]\\s*[\"'])");
    private static final Pattern REFERENCE = Pattern.compile("(?<=\\$|\\$\\{)\\w+");

    static Script of(Path file) {
        try {
            boolean isSmall = Files.isReadable(file) && Files.size(file) <= LARGEST;
            String text = isSmall ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
            return new Script(MoreFiles.getFileExtension(file), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns false for settings, data and compiled programs. */
    boolean isCode() {
        return !text.isEmpty() && (text.startsWith("#!") || OF_THE_SHELL.contains(extension) || !isOpaque());
    }

    /** Returns whether it is a script of the shell, or of an unknown interpreter. */
    private boolean isOpaque() {
        return interpreter().isEmpty() && !extension.equals("java");
    }

    Optional<Interpreter> interpreter() {
        return firstLine().map(Interpreter::ofCommand).flatMap(Optional::stream).findFirst()
                .or(() -> Interpreter.ofExtension(extension));
    }

    /** Returns the words after {@code #!}. */
    private Stream<String> firstLine() {
        return text.lines().limit(1).filter(line -> line.startsWith("#!"))
                .flatMap(line -> Stream.of(line.substring(2).strip().split("\\s+")));
    }

    /** Returns the extensions of the files of its kind. A script of the shell has none. */
    Set<String> kinds() {
        Stream<String> all = Stream.concat(Stream.of(extension), interpreter().map(Interpreter::module).stream());
        return all.filter(kind -> isCode() && !kind.isEmpty() && !OF_THE_SHELL.contains(kind))
                .collect(Collectors.toSet());
    }

    /** Returns the text without comments and docstrings; an empty one if it is not code. */
    String code() {
        boolean hasSlashes = extension.equals("java") || isFor(Interpreter.JAVASCRIPT);
        return isCode() ? (hasSlashes ? SLASH_COMMENT : HASH_COMMENT).matcher(text).replaceAll("${kept}") : "";
    }

    private boolean isFor(Interpreter language) {
        return interpreter().equals(Optional.of(language));
    }

    /** Returns the words that may name a program that it starts. A string with a space is taken for a message. */
    Stream<String> commands() {
        String shell = isOpaque() ? code() : "";
        String bare = STRINGS.matcher(shell).replaceAll(string -> string.group().contains(" ") ? " " : "$0");
        return Stream.concat(firstLine(), COMMAND.matcher(bare).results().map(MatchResult::group));
    }

    /**
     * Returns the words that may name a variable of the environment. Settings have them after a dollar sign. Python and
     * Java have them in strings, unless they look up names such as those of their constants.
     */
    Set<String> variables() {
        if (!isCode()) {
            return words(matches(REFERENCE, text));
        }
        String code = code();
        boolean needsStrings = isFor(Interpreter.PYTHON) || extension.equals("java");
        return words(needsStrings && !INDIRECT.matcher(code).find() ? matches(STRINGS, code) : code);
    }

    private static String matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).collect(Collectors.joining(" "));
    }

    private static Set<String> words(String text) {
        return Set.copyOf(List.of(text.split("\\W+")));
    }
}
