package gcounter.lab.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.services.flags.OptionRules;
import gcounter.testkit.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class JvmFlagsTest {
    @TempDir
    private Path jdk;

    private void release(String version) throws IOException {
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    }

    private JvmFlags flags() {
        return CommandLine.populateCommand(new JvmFlags(), "--jdk=" + jdk);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.8.0_452", "17.0.15+6-Debian-1deb12u1", "24"})
    void refusesAnOldJdkForATestAndForAVariant(String version) throws IOException {
        release(version);
        VariantFlags variants = CommandLine.populateCommand(new VariantFlags(), "--jdk=old=" + jdk);

        assertThatThrownBy(flags()::jvm).isInstanceOf(OptionRules.InvalidOptionException.class)
                .hasMessageContainingAll(jdk.toString(), version, "JDK 25");
        assertThatThrownBy(variants::variants).isInstanceOf(OptionRules.InvalidOptionException.class)
                .hasMessageContainingAll(jdk.toString(), version, "JDK 25");
    }

    @Test
    void refusesTheJavaOfAnOldJdk() throws IOException {
        release("17.0.15");
        Path java = Files.createFile(Files.createDirectory(jdk.resolve("bin")).resolve("java"));

        assertThatThrownBy(() -> JvmFlags.checkJava("-jvm", java)).hasMessageContainingAll("-jvm", "17.0.15", "JDK 25");
    }

    @ParameterizedTest
    @ValueSource(strings = {"25", "25.0.3+9-LTS", "26-ea"})
    void acceptsANewJdk(String version) throws IOException {
        release(version);

        assertThat(flags().jvm().jdk()).isEqualTo(jdk);
    }

    @Test
    void acceptsAJdkOfUnknownVersion() throws IOException {
        Programs.write(Files.createDirectory(jdk.resolve("bin")).resolve("java"), "#!/bin/sh\n");

        assertThat(flags().jvm().jdk()).isEqualTo(jdk);
    }
}
