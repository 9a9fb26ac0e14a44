package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    @Test
    void stayWhereTheUserWantsThem() throws Exception {
        assertThat(temporaryDirectory("-Djava.io.tmpdir=" + directory)).isEqualTo(directory);
    }
}
