package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConditionsTest {
    @TempDir
    private Path directory;

    private Path program;
    private Path jar;

    @BeforeEach
    void write() throws Exception {
        program = Files.createDirectories(directory.resolve("bin")).resolve("node");
        Files.writeString(program, "#!/bin/sh\nexec java $COUNTER_JAVA_OPTS -jar \"$home/target/node.jar\"\n");
        jar = Files.createDirectories(directory.resolve("target")).resolve("node.jar");
        Files.writeString(jar, "one");
    }

    private Conditions conditions(Map<String, String> environment) throws Exception {
        return Conditions.of(program, new NodeJvm(null, ""), environment);
    }

    @Test
    void changeWithTheFilesThatAScriptNames() throws Exception {
        Conditions before = conditions(Map.of());
        assertThat(conditions(Map.of()).differences(before)).isEmpty();

        Files.writeString(jar, "two");
        assertThat(conditions(Map.of()).differences(before)).isNotEmpty();
    }

    @Test
    void changeWithTheClassesOfAJarAndNotWithItsManifest() throws Exception {
        writeJar("1.0.0+g1a2b3c4", "code");
        Conditions before = conditions(Map.of());
        writeJar("1.0.0+g5d6e7f8", "code");
        assertThat(conditions(Map.of()).differences(before)).isEmpty();

        writeJar("1.0.0+g5d6e7f8", "other code");
        assertThat(conditions(Map.of()).differences(before)).isNotEmpty();
    }

    private void writeJar(String version, String code) throws Exception {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, version);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new JarEntry("Node.class"));
            out.write(code.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void changeWithJvmOptionsAndNotWithOtherVariables() throws Exception {
        Conditions before = conditions(Map.of("HOME", "/here"));

        assertThat(conditions(Map.of("HOME", "/there")).differences(before)).isEmpty();
        assertThat(conditions(Map.of("COUNTER_JAVA_OPTS", " ")).differences(before)).isEmpty();
        Conditions after = conditions(Map.of("COUNTER_JAVA_OPTS", "-Xint"));
        assertThat(after.differences(before)).isNotEmpty();
        assertThat(after.all()).containsEntry("COUNTER_JAVA_OPTS", "-Xint");
    }

    @Test
    void maskWhatIsInheritedAndKeepWhatIsTyped() throws Exception {
        Map<String, String> inherited = Map.of("COUNTER_JAVA_OPTS", "-Da=secret", "MAVEN_OPTS", "secret");

        assertThat(Conditions.of(program, new NodeJvm(null, "-Db=typed"), inherited).all())
                .containsEntry("COUNTER_JAVA_OPTS", "-Da=*** -Db=***").containsEntry("MAVEN_OPTS", "***")
                .containsEntry("java-opts", "-Db=typed");
    }

    @Test
    void haveTheVersionOfTheJdk() throws Exception {
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"25\"\nJAVA_RUNTIME_VERSION=\"25.0.1+8\"\n");

        assertThat(conditions(Map.of("JAVA_HOME", directory.toString())).all()).containsEntry("jdk", "25.0.1+8");
    }

    @Test
    void passJvmOptionsInTheVariableThatTheLauncherReads() throws Exception {
        assertThat(JvmOptions.of(program, "-Xint", Map.of("COUNTER_JAVA_OPTS", "-Xmx1g")))
                .isEqualTo(Map.entry("COUNTER_JAVA_OPTS", "-Xmx1g -Xint"));
        assertThat(JvmOptions.of(jar, "-Xint", Map.of())).isEqualTo(Map.entry("JAVA_TOOL_OPTIONS", "-Xint"));
    }
}
