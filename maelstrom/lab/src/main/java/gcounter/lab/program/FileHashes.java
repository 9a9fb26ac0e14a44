package gcounter.lab.program;

import com.google.common.collect.Maps;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Hashes the contents of a program's files. A jar counts by its classes and resources. Stateless. */
public final class FileHashes {
    private static final int DIGITS = 16;
    /** These entries name the commit and the sources, and many edits leave the program unchanged. */
    private static final Pattern ORIGIN = Pattern.compile("META-INF/(?:MANIFEST\\.MF|sources/.*)");
    /** A class of ours that has a source. The group leaves out the name of an inner class. */
    private static final Pattern OWN_CLASS = Pattern.compile("(gcounter/(?!.*/jmh_generated/)[^$]+).*\\.class");
    /** A resource in one of our packages, or at the top of the jar. */
    private static final Pattern OWN_RESOURCE = Pattern.compile("(?:gcounter/.*|[^/]*)(?<!\\.class)");
    /** Notes, and the resources of our tools, such as a report's style sheet. No measurement depends on them. */
    private static final Pattern UNMEASURED =
            Pattern.compile(NamedFiles.NOTE + "|gcounter/(?:lab|services)/.*(?<!\\.class)");

    private FileHashes() {}

    /** Returns one hash of all readable files. It does not depend on their directory. */
    public static String of(Collection<Path> files) {
        Hasher digest = Hashing.sha256().newHasher();
        try {
            for (Path file : files.stream().filter(Files::isReadable).toList()) {
                digest(file, digest);
            }
            return text(digest);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void digest(Path file, Hasher digest) throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            entries(jar).forEach(entry -> digest(entry, digest));
        } catch (ZipException _) { // not a jar
            digest.putBytes(Files.readAllBytes(file));
        }
    }

    private static void digest(ZipEntry entry, Hasher digest) {
        digest.putString(entry.getName() + " " + entry.getCrc() + "\n", StandardCharsets.UTF_8);
    }

    /**
     * Returns a hash for each of our sources in a jar, by its path, and one for the rest of the file. A source counts
     * by its compiled code, so comments and blank lines change nothing.
     *
     * @param name the key of the rest
     */
    public static Map<String, String> bySource(Path file, String name) {
        Map<String, Hasher> digests = new TreeMap<>();
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : entries(jar)) {
                Matcher own = OWN_CLASS.matcher(entry.getName());
                if (own.matches()) {
                    digests.computeIfAbsent(own.group(1) + ".java", _ -> Hashing.sha256().newHasher())
                            .putBytes(withoutLineNumbers(jar, entry));
                } else if (!entry.isDirectory() && !UNMEASURED.matcher(entry.getName()).matches()) {
                    String source = OWN_RESOURCE.matcher(entry.getName()).matches() ? entry.getName() : name;
                    digest(entry, digests.computeIfAbsent(source, _ -> Hashing.sha256().newHasher()));
                }
            }
            return new TreeMap<>(Maps.transformValues(digests, FileHashes::text));
        } catch (IOException _) { // not a readable jar
            return Map.of(name, of(List.of(file)));
        }
    }

    /** Returns the hash of a script without its comments and empty lines. */
    public static String withoutComments(Path file) {
        ScriptText script = ScriptText.of(file);
        Hasher digest = Hashing.sha256().newHasher();
        Stream.concat(script.shebang(), script.code().lines()).map(String::stripTrailing)
                .filter(line -> !line.isEmpty())
                .forEach(line -> digest.putString(line + "\n", StandardCharsets.UTF_8));
        return text(digest);
    }

    private static byte[] withoutLineNumbers(ZipFile jar, ZipEntry entry) throws IOException {
        // Stack maps follow from the code, and to make them again, all classes would have to be loaded.
        ClassFile classes = ClassFile.of(ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
                ClassFile.StackMapsOption.DROP_STACK_MAPS);
        try (InputStream bytes = jar.getInputStream(entry)) {
            return classes.transformClass(classes.parse(bytes.readAllBytes()),
                    ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL));
        }
    }

    private static List<? extends ZipEntry> entries(ZipFile jar) {
        return jar.stream().filter(entry -> !ORIGIN.matcher(entry.getName()).matches())
                .sorted(Comparator.comparing(ZipEntry::getName)).toList();
    }

    private static String text(Hasher digest) {
        return digest.hash().toString().substring(0, DIGITS);
    }
}
