package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Programs;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A launcher runs a jar only if it was built from today's sources. A script takes the place of Maven. */
@Execution(ExecutionMode.CONCURRENT)
class BuildIT {
    private static final List<String> MODULES =
            List.of("counter-node", "maelstrom/services", "maelstrom/lab", "maelstrom/workbench", "counter-bench");
    private static final String BUILD = ".mvn/build test counter-node maelstrom/workbench";
    private static final String NODE = "counter-node/src/main/Source";
    /** Like Maven, it compiles only what is newer than its class. It runs $DURING before it compiles the node. */
    private static final String MAVEN = """
            #!/bin/sh
            set -e
            top=$PWD
            for module in %s; do
                (cd $module && sh "$top/.mvn/checksum" before)
                [ $module != counter-node ] || eval "${DURING:-}"
                mkdir -p $module/target/classes
                class=$module/target/classes/Class
                [ $class -nt $module/src/main/Source ] || cp $module/src/main/Source $class
                [ -z "${FAIL:-}" ] || exit 1
                (cd $module && sh "$top/.mvn/checksum" after)
            done
            for jar in counter-node/target/counter-node maelstrom/workbench/target/maelstrom \
                counter-bench/target/counter-bench; do
                { find . -name '*.cksum'; cat counter-node/target/classes/Class; } >$jar-app.jar
            done
            """.formatted(String.join(" ", MODULES));

    @TempDir
    private Path directory;
    private Path clone;

    private record Result(int status, String output) {}

    @BeforeEach
    void buildAClone() throws Exception {
        clone = directory.resolve("a clone");
        for (String module : MODULES) {
            Files.createDirectories(clone.resolve(module).resolve("src/main"));
            Files.writeString(clone.resolve(module).resolve("src/main/Source"), "first\n");
            Files.createFile(clone.resolve(module).resolve("pom.xml"));
        }
        Files.createFile(clone.resolve("pom.xml"));
        Files.createDirectory(clone.resolve(".mvn"));
        for (String script : List.of(".mvn/build", ".mvn/checksum")) {
            Programs.copy(Repository.path(script), clone.resolve(script));
        }
        Programs.write(Files.createDirectory(directory.resolve("tools")).resolve("mvn"), MAVEN);
        assertThat(shell("mvn")).isEqualTo(new Result(0, ""));
    }

    private Result shell(String commands) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", commands).directory(clone.toFile());
        builder.environment().merge("PATH", directory.resolve("tools").toString(), (path, first) -> first + ":" + path);
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(Await.exit(process), output);
    }

    private void assertThatTheNodeIs(String code) throws Exception {
        assertThat(shell(BUILD).status()).isZero();
        assertThat(clone.resolve("counter-node/target/counter-node-app.jar")).content().endsWith(code + "\n");
        assertThat(shell(BUILD)).isEqualTo(new Result(0, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"counter-node", "maelstrom/daemon", "maelstrom/workbench"})
    void theJarsOfThisBuildHaveTheirRecords(String module) throws Exception {
        assertThat(shell("sh '" + Repository.path(".mvn/checksum") + "' check " + module).status()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true                                            | false
            find . -exec touch -t 209901010000 {} +         | false
            touch counter-node/src/main/.Source.swp         | false
            echo b >counter-bench/src/main/Source           | false
            echo b >maelstrom/lab/src/main/Source && mvn    | false
            echo b >maelstrom/lab/src/main/Source           | true
            echo b >maelstrom/services/pom.xml              | true
            echo b >pom.xml                                 | true
            touch 'maelstrom/workbench/src/main/A new one'  | true
            rm maelstrom/workbench/target/maelstrom-app.jar | true
            """)
    void buildsOnlyIfTheContentOfASourceHasChanged(String change, boolean builds) throws Exception {
        Result result = shell(change + " && " + BUILD);

        assertThat(result.status()).isZero();
        assertThat(result.output().startsWith("test: building")).as(result.output()).isEqualTo(builds);
    }

    @ParameterizedTest
    @CsvSource({"Lane.java, 1", "Lane.java.orig, 0", "Lane.java.rej, 0"})
    void besideJavaSourcesOnlyJavaSourcesCount(String name, int status) throws Exception {
        String add = "mkdir counter-node/src/main/java && touch counter-node/src/main/java/" + name;

        assertThat(shell(add + " && sh .mvn/checksum check counter-node").status()).isEqualTo(status);
    }

    @Test
    void anOldMavenGetsOneLine() throws Exception {
        String maven = "echo '[ERROR] Rule 1 failed:'; echo '[ERROR] Building needs Maven 3.10.'; echo Help; exit 1";
        Programs.write(directory.resolve("tools/mvn"), "#!/bin/sh\n" + maven + "\n");

        Result result = shell("echo second >" + NODE + " && " + BUILD);

        assertThat(result.status()).isEqualTo(255);
        assertThat(result.output().lines().skip(1)).containsExactly("test: building needs Maven 3.10.");
    }

    @Test
    void anEditWithAnOldTimeIsCompiledByTheUsersOwnMavenToo() throws Exception {
        shell("echo second >" + NODE + " && touch -t 200101010000 " + NODE + " && mvn");

        assertThatTheNodeIs("second");
    }

    @Test
    void anEditDuringTheBuildIsBuiltToo() throws Exception {
        Result result = shell("echo second >" + NODE + " && DURING='echo third >" + NODE + "' " + BUILD);

        assertThat(result.status()).isZero();
        assertThatTheNodeIs("third");
    }

    @Test
    void editsDuringEveryBuildAreRefused() throws Exception {
        Result result = shell("echo second >" + NODE + " && DURING='echo more >>" + NODE + "' " + BUILD);

        assertThat(result.status()).isEqualTo(255);
        assertThat(result.output()).contains("a source has changed during each of three builds");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "yes"})
    void anEditDuringABuildIsGoneOnceItIsUndone(String fails) throws Exception {
        shell("cp -p " + NODE + " saved; FAIL=" + fails + " DURING='echo second >" + NODE
                + "; touch -t 209901010000 " + NODE + "' mvn; cp -p saved " + NODE + "; mvn");

        assertThatTheNodeIs("first");
    }

    @Test
    void theClassesOfAnotherCompilerAreNotKept() throws Exception {
        shell("class=counter-node/target/classes/Class; echo second >$class; touch -t 209901010000 $class; mvn");

        assertThatTheNodeIs("first");
    }

    @Test
    void anOldJarDoesNotRunIfTheBuildFailsOrCanNotWrite() throws Exception {
        assertThat(shell("echo second >" + NODE + " && FAIL=yes " + BUILD).status()).isEqualTo(255);

        Result unwritable = shell("rm -r target && touch target && " + BUILD);
        assertThat(unwritable.status()).isEqualTo(255);
        assertThat(unwritable.output()).contains("you may not write to");
    }

    @Test
    void ofTwoLaunchesAtOnceOneBuilds() throws Exception {
        Needs.program("flock");

        Result both = shell("echo second >" + NODE + "; export DURING='sleep 1'; " + BUILD + " & " + BUILD + "; wait");

        assertThat(both.output()).startsWith("test: building").hasLineCount(1);
    }
}
