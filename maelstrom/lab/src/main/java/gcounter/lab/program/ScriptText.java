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
 * The text of a file, which may be a script or one of its libraries. Immutable.
 *
 * @param text up to where binary data begins. Empty if the file is unreadable
 */
record ScriptText(String extension, String text) {
    /** Binary data shows within this many bytes. */
    private static final int HEAD = 1 << 16;
    private static final int LARGEST = 1 << 24;
    /** Each test searches its program several times, and a search of a megabyte takes a second or two. */
    private static final int LARGEST_SEARCHED = 1 << 20;
    private static final Set<String> OF_THE_SHELL = Set.of("sh", "bash");
    /** The compiled languages whose comments begin with a slash. */
    private static final Set<String> LIKE_C =
            Set.of("java", "kt", "scala", "go", "rs", "zig", "c", "h", "cc", "cpp", "hpp");

    private static final String LONG_STRING = "(?>(?s:\"\"\".*?\"\"\"|'''.*?'''))";
    /** A string, or an escaped character outside of one. */
    private static final String STRING =
            LONG_STRING + "|\\\\.|\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)*+'";
    /** Matches comments and docstrings. Other strings match too, so that nothing in them starts a comment. */
    private static final Pattern HASH_COMMENT = Pattern.compile(
            "(?m)^[ \\t]*r?" + LONG_STRING + "(?=[ \\t]*$)|(?<!\\S)#(?!\\{).*|(?<kept>" + STRING + ")");
    private static final Pattern SLASH_COMMENT =
            Pattern.compile("\\A#!.*|(?<!\\S)//.*|(?s:/\\*[*\\s].*?(?:\\*/|\\z))|(?<kept>" + STRING + "|`[^`]*+`)");
    private static final Pattern MEMBER = Pattern.compile("\\.\\w+");
    private static final Pattern REFERENCE = Pattern.compile("(?<=\\$|\\$\\{)\\w+");

    static ScriptText of(Path file) {
        try {
            return new ScriptText(MoreFiles.getFileExtension(file), Files.isReadable(file) ? text(file) : "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) throws IOException {
        String head = read(file, HEAD);
        int binary = head.indexOf('\0');
        if (binary >= 0) {
            return head.substring(0, binary);
        }
        return head.length() < HEAD ? head : read(file, LARGEST);
    }

    /** Returns the first bytes of a file, as one character each. */
    static String read(Path file, int bytes) throws IOException {
        return MoreFiles.asByteSource(file).slice(0, bytes).asCharSource(StandardCharsets.ISO_8859_1).read();
    }

    /** Returns false for settings, data and compiled programs. */
    boolean isCode() {
        return isOfTheShell() || LIKE_C.contains(extension) || interpreter().isPresent();
    }

    boolean isOfTheShell() {
        return (text.startsWith("#!") || OF_THE_SHELL.contains(extension)) && interpreter().isEmpty();
    }

    /** Returns the first line, if it names the program that runs the script. */
    Stream<String> shebang() {
        return text.lines().limit(1).filter(line -> line.startsWith("#!"));
    }

    Optional<Interpreter> interpreter() {
        return shebang().flatMap(line -> Stream.of(line.split("[\\s!]+")))
                .flatMap(word -> Interpreter.ofCommand(word).stream()).findFirst()
                .or(() -> Interpreter.ofExtension(extension));
    }

    /** Returns the extensions of the files of its kind. A script of the shell has none. */
    Set<String> kinds() {
        Stream<String> all = Stream.concat(Stream.of(extension), interpreter().map(Interpreter::module).stream());
        return all.filter(kind -> isCode() && !kind.isEmpty() && !OF_THE_SHELL.contains(kind))
                .collect(Collectors.toSet());
    }

    /** Returns the text without comments and docstrings; an empty one if it is not code. */
    String code() {
        boolean hasSlashes = LIKE_C.contains(extension) || isFor(Interpreter.JAVASCRIPT);
        return isCode() ? (hasSlashes ? SLASH_COMMENT : HASH_COMMENT).matcher(text).replaceAll("${kept}") : "";
    }

    /** Returns the code, unless it is too large to search for names. */
    String searchedCode() {
        return text.length() <= LARGEST_SEARCHED ? code() : "";
    }

    private boolean isFor(Interpreter language) {
        return interpreter().equals(Optional.of(language));
    }

    /**
     * Returns the words that may name a variable of the environment. Settings have them after a dollar sign. A member
     * such as {@code logging.DEBUG} is none in Python.
     */
    Set<String> variables() {
        if (!isCode()) {
            return REFERENCE.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
        }
        String code = isFor(Interpreter.PYTHON) ? MEMBER.matcher(code()).replaceAll("") : code();
        return Set.copyOf(List.of(code.split("\\W+")));
    }
}
