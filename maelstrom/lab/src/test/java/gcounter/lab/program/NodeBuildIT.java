package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.testkit.Programs;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A clone has the real launchers and no jar. Its build only notes the modules that it is asked for. */
class NodeBuildIT {
    private static final String MUTEX = "counter-bench/mutex-node";

    @TempDir
    private Path directory;
    private Path clone;
    private Path built;

    @BeforeEach
    void makeAClone() throws IOException {
        clone = directory.toRealPath().resolve("clone");
        List<String> scripts =
                List.of("maelstrom/counter", "maelstrom/node.sh", "maelstrom/launcher.sh", ".mvn/checksum", MUTEX);
        for (String script : scripts) {
            Files.createDirectories(clone.resolve(script).getParent());
            Programs.copy(Repository.path(script), clone.resolve(script));
        }
        built = Files.createFile(directory.resolve("built"));
        Files.writeString(clone.resolve(".mvn/build"), "echo \"$2\" >>'" + built + "'");
        Files.createDirectory(directory.resolve("own"));
        Files.createSymbolicLink(directory.resolve("own/link"), clone.resolve(MUTEX));
        Files.createSymbolicLink(directory.resolve("own/baselines"), clone.resolve("counter-bench"));
        Files.createSymbolicLink(directory.resolve("my copy"), clone);
        Programs.write(directory.resolve("own/inner"), "#!/bin/sh\nexec ../clone/counter-bench/$KIND-node\n");
    }

    private Path wrapper(String code) throws IOException {
        Path wrapper = directory.resolve("own/wrapper");
        Programs.write(wrapper, "#!/bin/sh\n" + code.replace("CLONE", "../clone") + "\n");
        return wrapper;
    }

    private static List<String> skipping(Path program, List<String> arguments) {
        return List.of(NodeBuild.skippedChecks(program, arguments).get("GCOUNTER_JARS_CHECKED").split(":"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '%', textBlock = """
            exec CLONE/maelstrom/counter                         % counter-node  % maelstrom/counter
            exec CLONE/counter-bench/mutex-node                  % counter-bench % counter-bench/mutex-node
            exec ./link                                          % counter-bench % counter-bench/mutex-node
            kind=mutex; exec CLONE/counter-bench/$kind-node      % counter-bench % counter-bench/mutex-node
            top=CLONE; exec "$top/counter-bench/$1"              % counter-bench % counter-bench/mutex-node
            cd CLONE/counter-bench; exec "./${KIND:-mutex}-node" % counter-bench % counter-bench/mutex-node
            b=CLONE/counter-bench; exec $b/$1                    % counter-bench % counter-bench/mutex-node
            cd CLONE; echo counter-bench; exec maelstrom/counter % counter-node  % maelstrom/counter
            exec ./baselines/mutex-node                          % counter-bench % counter-bench/mutex-node
            exec ./baselines/$1-node                             % counter-bench % counter-bench/mutex-node
            exec ./inner                                         % counter-bench % counter-bench/mutex-node
            exec "../my copy/counter-bench/mutex-node" -v        % counter-bench % counter-bench/mutex-node
            exec ../my\\ copy/maelstrom/counter                  % counter-node  % maelstrom/counter
            exec "$(dirname "$0")/../my copy/maelstrom/counter"  % counter-node  % maelstrom/counter
            top='../my copy'; exec "$top/maelstrom/counter"      % counter-node  % maelstrom/counter
            """)
    void buildsWhatAWrapperStarts(String code, String module, String launcher) throws Exception {
        Path wrapper = wrapper(code);

        NodeBuild.update(wrapper, List.of());

        assertThat(Files.readAllLines(built)).containsExactly(module);
        assertThat(skipping(wrapper, List.of())).contains(clone.resolve(launcher).toString());
        Path jar = Files.createDirectories(clone.resolve(module + "/target")).resolve(module + "-app.jar");
        Files.writeString(jar, "built");
        assertThat(ProgramFiles.of(wrapper).files()).map(NamedFiles::realPath).contains(jar);
    }

    @Test
    void aLauncherMayBeAnArgumentOrTheValueOfAVariable() throws Exception {
        Path mutex = clone.resolve(MUTEX);
        Path wrapper = wrapper("exec nice ${NODE:-} \"$@\"");

        NodeBuild.update(wrapper, List.of(mutex.toString()));

        assertThat(Files.readAllLines(built)).containsExactly("counter-bench");
        assertThat(skipping(wrapper, List.of(mutex.toString()))).contains(mutex.toString());
        assertThat(ProgramFiles.of(wrapper, Map.of("NODE", mutex + " -v")).launchers()).containsExactly(mutex);
    }

    @Test
    void aLauncherBesideAnotherNodeIsNeitherBuiltNorTrusted() throws Exception {
        Path wrapper = wrapper("exec python3 \"./$1.py\"");

        NodeBuild.update(wrapper, List.of());

        assertThat(built).isEmptyFile();
        assertThat(skipping(wrapper, List.of())).doesNotContain(clone.resolve(MUTEX).toString());
    }

    @Test
    void aFailedBuildEndsTheCommandAndAPackageHasNone() throws Exception {
        Files.writeString(clone.resolve(".mvn/build"), "exit 255");
        Path mutex = clone.resolve(MUTEX);

        assertThatThrownBy(() -> NodeBuild.update(mutex, List.of())).isInstanceOf(Revision.BuildException.class);

        Files.delete(clone.resolve(".mvn/checksum"));
        NodeBuild.update(mutex, List.of());
    }
}
