package gcounter.lab.program;

import java.nio.file.Path;
import java.util.Map;

/** Finds our directory in the user's cache. Stateless. */
final class UserCache {
    private UserCache() {}

    static Path directory(Map<String, String> environment) {
        String caches = environment.getOrDefault("XDG_CACHE_HOME", "");
        return (caches.isBlank() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(caches))
                .resolve("gcounter");
    }
}
