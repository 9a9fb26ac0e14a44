package gcounter.bench;

import java.net.URISyntaxException;
import java.nio.file.Path;

/** Finds the clone or the unpacked package that holds the programs to measure. Stateless. */
public final class Home {
    private Home() {}

    /** Returns the directory that the launcher names. Without a launcher, this code is in a clone's target folder. */
    public static Path path() {
        String named = System.getenv("GCOUNTER_HOME");
        return named != null ? Path.of(named) : code().resolve("../../..").normalize();
    }

    /** Returns the jar or the folder with the benchmarks' classes. */
    public static Path code() {
        try {
            return Path.of(Home.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the location of the benchmarks' classes is not a URI", e);
        }
    }
}
