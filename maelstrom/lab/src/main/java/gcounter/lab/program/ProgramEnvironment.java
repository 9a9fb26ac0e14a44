package gcounter.lab.program;

import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Records what a program takes from its environment: the variables that it may read, and its interpreters. A value may
 * be a password, and the record of a run gets published. So of a value that {@link Secrets} would hide, it has only an
 * HMAC, whose key stays in the user's cache. Thread-safe.
 */
public final class ProgramEnvironment {
    /** These differ between two terminals, or are compared in another way. */
    private static final Pattern IGNORED = Pattern.compile("_|PATH|(?:OLD)?PWD|HOME|USER|LOGNAME|SHELL|SHLVL|TTY|PS1"
            + "|HOSTNAME|TMPDIR|LANG|LANGUAGE|COLUMNS|LINES|DISPLAY|COLORTERM|STY|WINDOW|WINDOWID|JAVA_HOME|JDK"
            + "|(?:TERM|TMUX|SSH|XDG|LC|VIRTUAL_ENV|GCOUNTER)(?:_.*)?");
    /** Begins an HMAC. A number that identifies its key follows. */
    private static final String KEYED = "hmac ";

    private final Map<String, String> environment;
    private final Supplier<byte[]> key = Suppliers.memoize(this::readKey);

    public ProgramEnvironment(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Returns the entries for the files of a program, by names such as {@code $DELAY}. */
    public Map<String, String> ofFiles(Collection<Path> files) {
        Map<String, String> entries = new HashMap<>();
        List<String> names = new ArrayList<>();
        for (Path file : files) {
            names.addAll(namedIn(file));
        }
        List<String> options = List.copyOf(Conditions.variablesIn(environment).keySet());
        for (String command : files.stream().map(Script::of).flatMap(Script::commands).distinct().toList()) {
            if (Interpreter.ofCommand(command).isPresent()) {
                find(command).ifPresent(executable -> entries.put("the version of " + command,
                        Interpreter.version(executable, environment)));
            } else { // as MAVEN_OPTS for mvn, or GOGC for go
                find(command).ifPresent(tool -> names.addAll(containedIn(tool, options)));
            }
        }
        entries.putAll(ofVariables(names));
        return entries;
    }

    private Optional<Path> find(String command) {
        return command.startsWith("/") ? Optional.of(Path.of(command)) : SearchPath.find(command, environment);
    }

    private List<String> namedIn(Path file) {
        List<String> names = environment.keySet().stream().filter(IGNORED.asMatchPredicate().negate()).toList();
        Script script = Script.of(file);
        if (script.isCode() || !Files.isExecutable(file)) {
            Set<String> named = script.variables();
            Predicate<String> isImplied = name -> script.interpreter().filter(one -> one.reads(name)).isPresent();
            return names.stream().filter(isImplied.or(named::contains)).toList();
        }
        // Python's file, as in a venv, has nearly every short name. A file named node may be the user's.
        boolean isPython = Interpreter.ofCommand(file.toString()).equals(Optional.of(Interpreter.PYTHON));
        return isPython ? List.of() : containedIn(file, names);
    }

    /** A compiler may leave nothing between its strings, so any part of a word counts. */
    private static List<String> containedIn(Path file, List<String> names) {
        if (names.isEmpty() || !Files.isRegularFile(file) || !Files.isReadable(file)) {
            return List.of();
        }
        try {
            return names.stream().filter(Files.readString(file, StandardCharsets.ISO_8859_1)::contains).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the entries for those of the variables that are set. */
    public Map<String, String> ofVariables(List<String> names) {
        Map<String, String> shown = Conditions.variablesIn(environment);
        Map<String, String> entries = new HashMap<>();
        for (String name : names) {
            String value = environment.get(name);
            boolean isSet = Secrets.isRecorded(name) ? shown.containsKey(name) : value != null;
            if (isSet) {
                boolean isMasked = shown.getOrDefault(name, Secrets.MASK).contains(Secrets.MASK);
                entries.put("$" + name, isMasked ? keyName() + hmac(name + "=" + value) : shown.get(name));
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
