package gcounter.bench;

import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the clone or the unpacked package that holds the programs to measure. Stateless. */
public final class Home {
    private Home() {}

    /** Returns the directory that the launcher names. Without a launcher, this code is in a clone's target folder. */
    public static Path path() {
        return Launcher.HOME != null ? Path.of(Launcher.HOME) : code().resolve("../../..").normalize();
    }

    /** Returns a launcher of the clone or the package. */
    public static Path launcher(String pathInClone) throws IOException {
        Path program = path().resolve(Launcher.pathIn(path().toFile(), pathInClone));
        if (!Files.exists(program)) {
            throw new IOException(program + " is missing: nodes can be measured in a clone or a package only");
        }
        if (!Files.isExecutable(program)) {
            throw new IOException(program + " is not executable: run chmod +x on it");
        }
        return program;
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
