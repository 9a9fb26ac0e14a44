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
    private static final Set<String> OF_THE_SHELL = Set.of("sh", "bash");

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
        return binary < 0 ? read(file, LARGEST) : head.substring(0, binary);
    }

    private static String read(Path file, int bytes) throws IOException {
        return MoreFiles.asByteSource(file).slice(0, bytes).asCharSource(StandardCharsets.ISO_8859_1).read();
    }

    /** Returns false for settings, data and compiled programs. */
    boolean isCode() {
        return text.startsWith("#!") || OF_THE_SHELL.contains(extension) || isJava() || interpreter().isPresent();
    }

    private boolean isJava() {
        return extension.equals("java");
    }

    Optional<Interpreter> interpreter() {
        return text.lines().limit(1).filter(line -> line.startsWith("#!"))
                .flatMap(line -> Stream.of(line.split("[\\s!]+")))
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
        boolean hasSlashes = isJava() || isFor(Interpreter.JAVASCRIPT);
        return isCode() ? (hasSlashes ? SLASH_COMMENT : HASH_COMMENT).matcher(text).replaceAll("${kept}") : "";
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
