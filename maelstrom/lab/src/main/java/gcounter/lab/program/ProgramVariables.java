package gcounter.lab.program;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The environment variables that a program may read. A value may be a password, and the record of a run gets published.
 * So the record has only an HMAC of it, whose key stays in the user's cache. Immutable.
 */
public record ProgramVariables(Map<String, String> environment) {
    /** These differ between two terminals, or are compared in another way. */
    private static final Pattern OF_SESSION = Pattern.compile("_|PATH|(?:OLD)?PWD|HOME|USER|LOGNAME|SHELL|SHLVL|TMPDIR"
            + "|LANG|LANGUAGE|COLUMNS|LINES|DISPLAY|COLORTERM|(?:TERM|TMUX|SSH|XDG|LC|GCOUNTER)(?:_.*)?|JAVA_HOME");

    /** Returns those whose names are in a script or a compiled program. */
    public List<String> namedIn(Path file) {
        List<String> names = environment.keySet().stream().filter(OF_SESSION.asMatchPredicate().negate()).toList();
        String script = ProgramFiles.script(file);
        if (!script.isEmpty()) {
            Set<String> words = Set.copyOf(List.of(script.split("\\W+")));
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

    /** Returns an HMAC for each of these variables that is not blank, by a name such as {@code $DELAY}. */
    public Map<String, String> hashes(Collection<String> names) {
        return names.stream().filter(name -> !environment.getOrDefault(name, "").isBlank())
                .collect(Collectors.toMap(name -> "$" + name, this::hmac));
    }

    private String hmac(String name) {
        String assignment = name + "=" + environment.get(name).strip();
        return Hashing.hmacSha256(key()).hashString(assignment, StandardCharsets.UTF_8).toString();
    }

    /** Without a cache, no two keys are the same, so a resumed run takes each variable for changed. */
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
