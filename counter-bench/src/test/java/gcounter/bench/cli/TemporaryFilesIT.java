package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** JMH's temporary files hold the variables that a fork announces, so the launcher keeps them from other users. */
class TemporaryFilesIT {
    private static final Pattern PROPERTY = Pattern.compile("java.io.tmpdir = (.*)");

    @TempDir
    private Path directory;

    private Path temporaryDirectory(String inherited) throws Exception {
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(Repository.path("counter-bench/bench").toString(), "--version")
                .redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("JDK_JAVA_OPTIONS", "-XshowSettings:properties " + inherited);
        builder.environment().put("XDG_CACHE_HOME", directory.toString());
        Await.exit(builder.start());
        String settings = Files.readString(output);
        Matcher property = PROPERTY.matcher(settings);
        assertThat(property.find()).as(settings).isTrue();
        return Path.of(property.group(1));
    }

    @Test
    void arePrivateAndTheLockIsShared() throws Exception {
        Needs.linux();

        Path temporary = temporaryDirectory("-Dpassword=abc");

        assertThat(Files.getPosixFilePermissions(temporary)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        Path lock = temporary.resolve(Files.readSymbolicLink(temporary.resolve("jmh.lock")));
        assertThat(lock.normalize()).hasToString("/tmp/jmh.lock");
    }

    /** Another directory is another inherited variable, with which no run could go on. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            counter-bench/bench | run AddPathBenchmark.handlers1$ | a,b     | has a space
            counter-bench/bench | run AddPathBenchmark.handlers1$ | missing | no such file
            maelstrom/maelstrom | sweep --bin /bin/sh --rate 10    | a,b     | has a space
            """)
    void anUnusableDirectoryStopsAProfileBeforeTheRounds(String launcher, String words, String name, String reason)
            throws Exception {
        Files.createDirectory(directory.resolve("a,b"));
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(Repository.path(launcher).toString(), "--profile=cpu")
                .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.command().addAll(1, List.of(words.split(" ")));
        builder.environment().put("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + directory.resolve(name));
        builder.environment().put("XDG_CACHE_HOME", directory.toString());

        assertThat(Await.exit(builder.start())).isEqualTo(255);

        assertThat(output).content().contains(reason, "Choose another with -Djava.io.tmpdir=DIR");
        assertThat(directory.resolve("store")).doesNotExist();
    }

    @Test
    void stayWhereTheUserWantsThem() throws Exception {
        assertThat(temporaryDirectory("-Djava.io.tmpdir=" + directory)).isEqualTo(directory);
    }
}
