package gcounter.lab.program;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The interpreters of scripts, apart from the shell. */
enum Interpreter {
    PYTHON("(?:python|pypy)[\\d.]*", "py", "PYTHON(?!STARTUP)[A-Z]+|PYTHON_(?:GIL|JIT)"),
    RUBY("ruby[\\d.]*", "rb", "RUBY(?:OPT|LIB)|RUBY_(?:GC|YJIT)_.*"),
    JAVASCRIPT("node|nodejs|deno|bun", "js|cjs|mjs|ts", "NODE_(?:OPTIONS|PATH|COMPILE_CACHE)|UV_THREADPOOL_SIZE"),
    PERL("perl", "pm|pl", "PERL5(?:OPT|LIB)");

    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");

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

    /** Asks an interpreter for its version. Its file would not do, because pyenv and asdf put a script there. */
    static String version(Path executable, Map<String, String> environment) {
        Path nodesDirectory = Path.of(System.getProperty("java.io.tmpdir"));
        try {
            String output = Command.run(nodesDirectory, environment, List.of(executable.toString(), "--version"));
            return output.lines().filter(VERSION.asPredicate()).findFirst().orElse("unknown");
        } catch (Command.Failed _) {
            return "unknown";
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "unknown";
        }
    }
}
