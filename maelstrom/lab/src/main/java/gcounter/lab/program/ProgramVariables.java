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
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The environment variables that a program may read. A value may be a password, and the record of a run gets published.
 * So the record has only an HMAC of it, whose key stays in the user's cache. Immutable.
 */
public record ProgramVariables(Map<String, String> environment) {
    /** These differ between two terminals, or are compared in another way. Lower case is for a script's own. */
    private static final Pattern IGNORED = Pattern.compile("[a-z_]+|PATH|(?:OLD)?PWD|HOME|USER|LOGNAME|SHELL|SHLVL|TTY"
            + "|TMPDIR|LANG|LANGUAGE|COLUMNS|LINES|DISPLAY|COLORTERM|STY|WINDOW|WINDOWID|JAVA_HOME"
            + "|(?:TERM|TMUX|SSH|XDG|LC|GCOUNTER)(?:_.*)?");
    /** It is recorded too, so that a refusal has the true cause if the cache was deleted. */
    private static final String KEY = "the cache's key for hashing variables";

    /** Returns those whose names are in a script or a compiled program. */
    public List<String> namedIn(Path file) {
        List<String> names = environment.keySet().stream().filter(IGNORED.asMatchPredicate().negate()).toList();
        String code = ProgramFiles.code(file);
        if (!code.isEmpty()) {
            return names.stream().filter(name -> isUsed(name, code)).toList();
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

    /** After another word, a name is a part of a message. */
    private static boolean isUsed(String name, String code) {
        return Pattern.compile("(?<!\\w )\\b" + Pattern.quote(name) + "\\b").matcher(code).find();
    }

    /** Returns what a record may keep of those variables that are set, by names such as {@code $DELAY}. */
    public Map<String, String> hashes(List<String> names) {
        Map<String, String> shown = Conditions.variablesIn(environment);
        Map<String, String> hashes = new HashMap<>();
        for (String name : names.stream().filter(environment::containsKey).toList()) {
            if (shown.getOrDefault(name, Secrets.MASK).contains(Secrets.MASK)) {
                hashes.put("$" + name, hmac(name + "=" + environment.get(name)));
                hashes.put(KEY, hmac(""));
            } else {
                hashes.put("$" + name, shown.get(name));
            }
        }
        return hashes;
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
