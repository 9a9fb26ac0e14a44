package gcounter.lab.program;

import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The environment variables that a program may read. A value may be a password, and the record of a run gets published.
 * So it has only an HMAC, whose key stays in the user's cache, unless the value is one digit or {@link Secrets} would
 * show it. Thread-safe.
 */
public final class ProgramVariables {
    /** These differ between two terminals, or are compared in another way. */
    private static final Pattern IGNORED = Pattern.compile("_|PATH|(?:OLD)?PWD|HOME|USER|LOGNAME|SHELL|SHLVL|TTY|PS1"
            + "|HOSTNAME|TMPDIR|LANG|LANGUAGE|COLUMNS|LINES|DISPLAY|COLORTERM|STY|WINDOW|WINDOWID|JAVA_HOME|JDK"
            + "|(?:TERM|TMUX|SSH|XDG|LC|VIRTUAL_ENV|GCOUNTER)(?:_.*)?");
    /** The C library reads these in any program. */
    public static final Pattern OF_EVERY_PROGRAM = Pattern.compile("LD_PRELOAD|MALLOC_.*");
    /** Begins an HMAC. A number that identifies its key follows. */
    private static final String KEYED = "hmac ";

    private final Map<String, String> environment;
    private final Supplier<byte[]> key = Suppliers.memoize(this::readKey);

    public ProgramVariables(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Returns the names of those that a program may read. */
    public List<String> readBy(ProgramFiles program) {
        List<String> names = environment.keySet().stream().filter(IGNORED.asMatchPredicate().negate()).toList();
        Set<String> read = new TreeSet<>();
        names.stream().filter(OF_EVERY_PROGRAM.asMatchPredicate()).forEach(read::add);
        program.files().forEach(file -> names.stream().filter(namedIn(file)).forEach(read::add));
        program.tools().forEach(tool -> names.stream().filter(tool::reads).forEach(read::add));
        return List.copyOf(read);
    }

    private Predicate<String> namedIn(Path file) {
        boolean isTool = ProgramFiles.isTool(file, environment); // a venv's Python has nearly every short name
        if (ProgramFiles.isCompiled(file) && Files.isReadable(file) && !isTool) {
            try { // a compiler may leave nothing between its strings
                return Files.readString(file, StandardCharsets.ISO_8859_1)::contains;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        ScriptText script = ScriptText.of(file);
        Set<String> named = script.variables();
        Optional<Interpreter> interpreter = script.interpreter();
        return name -> named.contains(name) || interpreter.filter(one -> one.reads(name)).isPresent();
    }

    /** Returns what a record may keep of those variables that are set, by names such as {@code $DELAY}. */
    public Map<String, String> recordOf(List<String> names) {
        Map<String, String> shown = Conditions.variablesIn(environment);
        Map<String, String> entries = new HashMap<>();
        for (String name : names) {
            String value = environment.get(name);
            boolean isSet = Secrets.isRecorded(name) ? shown.containsKey(name) : value != null;
            if (isSet) {
                String plain = shown.getOrDefault(name, value.matches("\\d") ? value : Secrets.MASK); // as a switch's 1
                entries.put("$" + name, plain.contains(Secrets.MASK) ? keyName() + hmac(name + "=" + value) : plain);
            }
        }
        return entries;
    }

    /** Returns whether a recorded entry is an HMAC with another key, as after the cache was deleted. */
    public boolean hasLostKeyOf(String entry) {
        return entry.startsWith(KEYED) && !entry.startsWith(keyName());
    }

    private String keyName() {
        return KEYED + hmac("").substring(0, 8) + " ";
    }

    private String hmac(String text) {
        return Hashing.hmacSha256(key.get()).hashString(text, StandardCharsets.UTF_8).toString();
    }

    /** Without a cache, no two processes have the same key, so a resumed run refuses. */
    private byte[] readKey() {
        Path file = UserCache.directory(environment).resolve("key");
        byte[] fresh = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
        try {
            if (Files.notExists(file) || Files.size(file) == 0) {
                Path forOwnerOnly = Files.createTempFile(Files.createDirectories(file.getParent()), "key", null);
                Files.move(Files.write(forOwnerOnly, fresh), file, StandardCopyOption.ATOMIC_MOVE);
            }
            return Files.readAllBytes(file);
        } catch (IOException _) {
            return fresh;
        }
    }
}
