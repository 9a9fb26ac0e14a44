package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramFilesTest {
    @TempDir
    private Path directory;

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private void install(String name, String text) throws IOException {
        assertThat(write("far/away/" + name, text).toFile().setExecutable(true)).isTrue();
    }

    /** Returns the names of a wrapper's other files, separated by blanks. */
    private String filesOf(String command) throws IOException {
        Path wrapper = write("own/start", "#!/bin/sh\n" + command.replace("TOP", directory.toString()) + " \"$@\"");
        return ProgramFiles.of(wrapper, Map.of("PATH", directory.resolve("far/away") + ":/usr/bin")).files().stream()
                .filter(file -> file.startsWith(directory) && !file.equals(wrapper))
                .map(file -> file.getFileName().toString()).sorted().collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '%', quoteCharacter = '`', textBlock = """
            exec counter                                % counter
            exec taskset -c 0 "counter" --ack local     % counter
            exec $(command -v counter)                  % counter
            python3 helper.py && exec counter           % counter helper.py
            exec env mine --fast                        % mine
            exec "${NODE:-mine}"                        % mine
            exec python3 helper.py --name mine          % helper.py
            exec npm --silent start --                  % ``
            exec ./other/counter                        % ``
            """)
    void findsTheNodeOnThePath(String command, String files) throws IOException {
        install("counter", "#!/bin/sh\nrun counter/target/counter-app.jar $COUNTER_JAVA_OPTS || echo run mvn");
        install("mine", "\0");
        install("npm", "#!/usr/bin/env node");
        write("own/helper.py", "key = 'counter'");
        write("pom.xml", "<project/>");

        assertThat(filesOf(command)).isEqualTo(files);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '%', textBlock = """
            cd TOP/js && exec npm start                     % built.js config.json main.js my.config.ts package.json
            cd "$(dirname "$0")/../js" && exec node .       % built.js config.json main.js my.config.ts package.json
            exec TOP/far/away/npm --prefix TOP/js start     % built.js config.json main.js my.config.ts npm package.json
            exec node TOP/js/dist/built                     % built.js
            exec node TOP/js/main.js                        % config.json main.js plot.csv
            cargo run --manifest-path TOP/rs/a/Cargo.toml   % Cargo.toml Cargo.toml lib.rs main.rs
            cd "$(dirname "$0")"; exec go run ./cmd/counter % go.mod main.go shared.go sum.go
            cd TOP/own && go build ./cmd/counter; ./counter % go.mod main.go shared.go sum.go
            [ -x counter ] || go build .; exec ./counter    % counter
            python3 TOP/js/plot.py; cd cargo && cargo run   % Cargo.toml plot.py
            [ ! -x counter ] && go build .; exec ./counter  % counter
            cd .; [ ! -x counter ] && go build .; ./counter % counter
            go test . && go build . && exec ./counter       % go.mod main.go shared.go sum.go
            go build . && [ -x counter ] && exec ./counter  % go.mod main.go shared.go sum.go
            cd .; [ -d a ] || mkdir a; go build .; ./counter % go.mod main.go shared.go sum.go
            cd TOP/jvm && exec ./gradlew -q run             % Node.java build.gradle gradlew
            """)
    void findsTheSourcesOfAToolUnlessTheWrapperNamesTheNode(String command, String files) throws IOException {
        install("npm", "#!/usr/bin/env node");
        for (String name : List.of("js/package.json", "js/config.json", "js/stats.json", "js/plot.csv", "js/plot.py",
                "js/my.config.ts", "js/src/logic.test.ts", "js/eslint.config.js", "js/dist/built.js", "js/README.md",
                "js/node_modules/left/pad.js", "rs/a/src/main.rs", "rs/a/src/tests.rs", "rs/a/target/generated.rs",
                "rs/b/Cargo.toml", "rs/b/src/lib.rs", "rs/c/Cargo.toml", "own/go.mod", "own/cmd/counter/main.go",
                "own/cmd/common/shared.go", "own/internal/sum.go", "own/internal/sum_test.go", "jvm/build.gradle",
                "jvm/gradle/wrapper/gradle-wrapper.jar", "jvm/src/Node.java")) {
            write(name, "first");
        }
        write("js/main.js", "require('./config').read('plot.csv'); fs.writeFileSync('stats.json', text)");
        write("own/cargo/Cargo.toml", "first");
        write("rs/a/Cargo.toml", "b = { path = '../b' }");
        write("jvm/gradlew", "#!/bin/sh\nexec java -jar $APP_HOME/gradle/wrapper/gradle-wrapper.jar");
        assertThat(write("own/counter", "\0").toFile().setExecutable(true)).isTrue(); // left over from "go build"

        assertThat(filesOf(command)).isEqualTo(files);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '%', textBlock = """
            go run ./counter % main.go % //go:embed delay.txt          % delay.txt go.mod main.go
            go run ./counter % main.go % //go:embed *.txt "data"       % delay.txt go.mod main.go table
            go run ./counter % main.go % //go:embed `data/*/table`     % go.mod main.go table
            go run ./counter % main.go % //go:embed hidden/*           % .env go.mod main.go
            cargo run        % main.rs % include_str!("data/a/table")  % Cargo.toml main.rs table
            cargo run        % main.rs % include_bytes!("../go.mod")   % Cargo.toml go.mod main.rs
            cargo run        % main.rs % [doc = include_str!("data")]  % Cargo.toml main.rs
            """)
    void aProgramHasWhatItEmbeds(String command, String source, String text, String files) throws IOException {
        for (String name : List.of("go.mod", "Cargo.toml", "counter/delay.txt", "counter/data/a/table",
                "counter/hidden/.env")) {
            write("own/" + name, "first");
        }
        write("own/counter/" + source, text);

        assertThat(filesOf(command)).isEqualTo(files);
    }

    @ParameterizedTest
    @CsvSource({"go run ./echo, echo.go go.mod root.go", "cargo run --bin echo, Cargo.toml echo.rs main.rs"})
    void theOtherProgramsOfAProjectCountToo(String command, String files) throws IOException {
        for (String name : List.of("go.mod", "root.go", "echo/echo.go")) {
            write("own/" + name, "func main() { }");
        }
        for (String name : List.of("Cargo.toml", "src/main.rs", "src/bin/echo.rs")) {
            write("own/" + name, "fn main() { }");
        }

        assertThat(filesOf(command)).isEqualTo(files);
    }

    @ParameterizedTest
    @CsvSource({"gcc node.c && ./a.out, true", ". ./build.sh, true", "node main.js, false", "./counter, false"})
    void knowsWhetherAWrapperMayBuild(String command, boolean mayBuild) throws IOException {
        write("build.sh", "cargo build");
        write("counter", "#!/bin/sh\nrun counter/target/counter-app.jar $COUNTER_JAVA_OPTS || echo run mvn");

        assertThat(ProgramFiles.of(write("start", "#!/bin/sh\n" + command), Map.of()).mayBuild()).isEqualTo(mayBuild);
    }
}
