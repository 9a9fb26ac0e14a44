package gcounter.lab.program;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The interpreters of scripts, apart from the shell. */
public enum Interpreter {
    PYTHON("(?:python|pypy)[\\d.]*", "py",
            "PYTHON(?:PATH|HOME|OPTIMIZE|UNBUFFERED|HASHSEED|(?:TRACE)?MALLOC|DEVMODE|ASYNCIODEBUG|_GIL|_JIT)"),
    RUBY("ruby[\\d.]*", "rb", "RUBY(?:OPT|LIB)|RUBY_(?:GC|YJIT)_.*"),
    JAVASCRIPT("node|nodejs|deno|bun", "js|cjs|mjs|ts", "NODE_(?:OPTIONS|PATH|COMPILE_CACHE)|UV_THREADPOOL_SIZE"),
    PERL("perl", "pm|pl", "PERL5(?:OPT|LIB)");

    /** Go puts its build ID near the start of a binary, as a note on Linux and as text on macOS. */
    private static final Pattern GO_BUILD_ID = Pattern.compile("\\x04\\x00{3}Go\\x00{2}|Go build ID:");
    private static final int HEAD = 1 << 15;

    private final String commands;
    private final String extensions;
    private final String variables;

    /** Each argument is a regular expression. The first extension is that of modules. */
    Interpreter(String commands, String extensions, String variables) {
        this.commands = commands;
        this.extensions = extensions;
        this.variables = variables;
    }

    /** @param command a name or a path */
    static Optional<Interpreter> ofCommand(String command) {
        return Stream.of(values()).filter(one -> command.matches("(?:.*/)?(?:" + one.commands + ")")).findFirst();
    }

    static Optional<Interpreter> ofExtension(String extension) {
        return Stream.of(values()).filter(one -> extension.matches(one.extensions)).findFirst();
    }

    /** Returns the extension that its imports imply. */
    String module() {
        return extensions.replaceFirst("\\|.*", "");
    }

    /** Returns whether a variable changes how it runs every script. */
    boolean reads(String variable) {
        return variable.matches(variables);
    }

    /**
     * Returns the value of {@link Conditions#INTERPRETER} for a running node. Its scripts would not tell, because a
     * venv or pyenv chooses the interpreter.
     */
    public static String among(Stream<ProcessHandle> processes) {
        return processes.flatMap(process -> process.info().command().stream())
                .filter(command -> ofCommand(command).isPresent()).distinct().map(Path::of)
                .flatMap(Interpreter::identify).sorted().collect(Collectors.joining(" and "));
    }

    static Stream<String> identify(Path executable) {
        try {
            String head = ScriptText.read(executable, HEAD);
            if (GO_BUILD_ID.matcher(head).find()) { // the user's own "node", which changes with each commit
                return Stream.empty();
            }
            HashCode checksum = MoreFiles.asByteSource(executable).hash(Hashing.crc32c());
            return Stream.of(executable.getFileName() + " (checksum " + checksum + ")");
        } catch (IOException _) { // it is unreadable, or in a container
            return Stream.empty();
        }
    }
}
