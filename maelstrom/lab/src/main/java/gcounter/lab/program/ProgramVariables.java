package gcounter.lab.program;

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
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The environment variables that a program may read. A value may be a password, and the record of a run gets published.
 * So of a value that {@link Secrets} would hide, it has only an HMAC, whose key stays in the user's cache. Immutable.
 */
public record ProgramVariables(Map<String, String> environment) {
    /** It is recorded with the HMACs, so that a refusal has the true cause if the cache was deleted. */
    public static final String KEY = "the cache's key for hashing variables";

    /** These differ between two terminals, or are compared in another way. */
    private static final Pattern IGNORED = Pattern.compile("_|PATH|(?:OLD)?PWD|HOME|USER|LOGNAME|SHELL|SHLVL|TTY"
            + "|TMPDIR|LANG|LANGUAGE|COLUMNS|LINES|DISPLAY|COLORTERM|STY|WINDOW|WINDOWID|JAVA_HOME|JDK"
            + "|(?:TERM|TMUX|SSH|XDG|LC|GCOUNTER)(?:_.*)?");
    /** Without the space, a hash sign may begin a field of JavaScript, or an expression of Ruby. */
    private static final Pattern COMMENT = Pattern.compile("(?m)(?:^|[ \\t])# .*|^[ \\t]*//.*");

    /** Returns those whose names are in a script or a compiled program. */
    public List<String> namedIn(Path file) {
        List<String> names = environment.keySet().stream().filter(IGNORED.asMatchPredicate().negate()).toList();
        String script = ProgramFiles.script(file);
        if (!script.isEmpty()) {
            Set<String> words = Set.copyOf(List.of(COMMENT.matcher(script).replaceAll("").split("\\W+")));
            return names.stream().filter(words::contains).toList();
        }
        if (!Files.isExecutable(file) || !Files.isReadable(file)) {
            return List.of();
        }
        try { // a compiler may leave nothing between its strings
            return names.stream().filter(Files.readString(file, StandardCharsets.ISO_8859_1)::contains).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns what a record may keep of those variables that are set, by names such as {@code $DELAY}. */
    public Map<String, String> recordOf(List<String> names) {
        Map<String, String> shown = Conditions.variablesIn(environment);
        Map<String, String> kept = new HashMap<>();
        for (String name : names) {
            String value = environment.get(name);
            boolean isUnset = Secrets.isRecorded(name) ? !shown.containsKey(name) : value == null;
            if (isUnset) {
                continue;
            }
            if (shown.getOrDefault(name, Secrets.MASK).contains(Secrets.MASK)) {
                kept.put("$" + name, hmac(name + "=" + value));
                kept.put(KEY, hmac(""));
            } else {
                kept.put("$" + name, shown.get(name));
            }
        }
        return kept;
    }

    private String hmac(String text) {
        return Hashing.hmacSha256(key()).hashString(text, StandardCharsets.UTF_8).toString();
    }

    /** Without a cache, no two keys are the same, so a resumed run refuses. */
    private byte[] key() {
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
