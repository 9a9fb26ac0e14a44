package gcounter.lab.program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The files of a program: the executable and, for a script, the files that it names, such as
 * {@code "$home/target/node.jar"}. They are looked up in the script's directory and the three above it. Immutable.
 */
record ProgramFiles(Path program, String script, Set<Path> files) {
    private static final int DIGITS = 16;
    private static final int LEVELS = 4;
    private static final int LARGEST_SCRIPT = 1 << 16;
    /** The jar of a module, as the launchers name it. */
    private static final Pattern JAR = Pattern.compile("([\\w-]+)/target/\\1-app\\.jar");
    /** A path, without the variable that it may begin with. */
    private static final Pattern NAME = Pattern.compile(
            "(?:\\$\\{?\\w+}?/)?((?:[\\w.-]+/)+[\\w.-]+|[\\w.-]+\\.\\w+)");

    /** @param program an existing file */
    static ProgramFiles of(Path program) {
        Set<Path> files = new TreeSet<>(Set.of(program.toAbsolutePath()));
        String script = "";
        try {
            if (Files.isReadable(program) && Files.size(program) <= LARGEST_SCRIPT) {
                script = Files.readString(program, StandardCharsets.ISO_8859_1);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (script.startsWith("#!")) {
            NAME.matcher(script).results().map(match -> match.group(1)).distinct()
                    .forEach(name -> addIfThere(files, program, name));
        }
        return new ProgramFiles(program, script, files);
    }

    private static void addIfThere(Set<Path> files, Path program, String name) {
        Path directory = program.toAbsolutePath().getParent();
        for (int level = 0; level < LEVELS && directory != null; level++) {
            Path file = directory.resolve(name).normalize();
            if (Files.isRegularFile(file)) {
                files.add(file);
                return;
            }
            directory = directory.getParent();
        }
    }

    /** Whether the program is a script that reads an environment variable. */
    boolean reads(String variable) {
        return script.startsWith("#!") && script.contains(variable);
    }

    /** The modules whose jars the program runs, in the format of Maven's {@code -pl}; empty if there are none. */
    String modules() {
        return JAR.matcher(script).results().map(match -> match.group(1)).distinct().collect(Collectors.joining(","));
    }

    /** A hash of the contents of the readable files. */
    String hash() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (Path file : files.stream().filter(Files::isReadable).toList()) {
                digest(file, digest);
            }
            return HexFormat.of().formatHex(digest.digest()).substring(0, DIGITS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }

    /** Skips a jar's manifest, because it names the commit, and many commits leave the program unchanged. */
    private static void digest(Path file, MessageDigest digest) throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            jar.stream().filter(entry -> !entry.getName().equals(JarFile.MANIFEST_NAME))
                    .map(entry -> entry.getName() + " " + entry.getCrc() + "\n").sorted()
                    .forEach(entry -> digest.update(entry.getBytes(StandardCharsets.UTF_8)));
        } catch (ZipException e) { // not a jar
            digest.update(Files.readAllBytes(file));
        }
    }
}
