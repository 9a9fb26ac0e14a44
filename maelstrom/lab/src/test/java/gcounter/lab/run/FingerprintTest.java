package gcounter.lab.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FingerprintTest {
    private static final Fingerprint NONE = Fingerprint.under(Map.of());

    @TempDir
    private Path directory;

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Path writeProgram(String name, String text) throws IOException {
        return Files.setPosixFilePermissions(write(name, text), PosixFilePermissions.fromString("rwx------"));
    }

    @ParameterizedTest
    @CsvSource({"a/b/c/d/e/bin/launcher, true", "a/b/c/d/e/lib/node.jar, true", "a/b/c/d/e/a.out, true",
        "far/away.py, true", "a/b/c/d/e/node.log, false", "a/b/c/d/e/doc/notes.md, false"})
    void noticesAChangeOfWhatAWrapperRuns(String changed, boolean isNoticed) throws IOException {
        List<String> plain = List.of("lib/node.jar", "a.out", "node.log", "doc/notes.md");
        for (String name : plain) {
            write("a/b/c/d/e/" + name, "first");
        }
        write("a/b/c/d/e/bin/launcher", "#!/bin/sh\n# See doc/notes.md\nexec java -jar $home/lib/node.jar\n");
        Path wrapper = write("a/b/c/d/e/wrapper", "#!/bin/sh\n./a.out </proc/uptime | " + write("far/away.py", "first")
                + " | \"$(dirname \"$0\")\"/bin/launcher 2>node.log\n");
        Fingerprint fingerprint = NONE.with("", wrapper);

        Path file = write(changed, "second");
        Throwable failure = catchThrowable(() -> fingerprint.requireUnchanged("Start again."));

        if (isNoticed) {
            assertThat(failure).hasMessageStartingWith(file + " has changed");
        } else {
            assertThat(failure).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"node.py, true", "logic.py, true", "settings.json, true", "lib/inner/deep.py, true",
        "NOTES.md, false", "notes.txt, false", "other.rb, false", "run.sh, false", "unnamed/far.py, false",
        ".logic.py, false", "test_logic.py, false"})
    void namesTheFileOfAScriptThatHasChanged(String changed, boolean counts) throws IOException {
        for (String name : List.of("logic.py", "settings.json", "lib/inner/deep.py", "NOTES.md", "notes.txt",
                "other.rb", "run.sh", "unnamed/far.py", ".logic.py", "test_logic.py")) {
            write(name, "first");
        }
        Path node = write("node.py", """
                #!/usr/bin/env python3
                'See NOTES.md and notes.txt'
                import logic, lib.inner.deep
                open("settings.json")
                """);
        Map<String, String> recorded = NONE.with("", node).hashes();

        Files.writeString(directory.resolve(changed), "# more", StandardOpenOption.APPEND);

        assertThat(NONE.with("", node).changesSince(recorded))
                .isEqualTo(counts ? List.of(changed) : List.of());
    }

    @ParameterizedTest
    @CsvSource({"'#!/usr/bin/python3'", "'#!/bin/sh\nexec python3 main.py'"})
    void findsTheModulesOfAScriptWithoutAnExtension(String script) throws IOException {
        Path node = write("node", script);
        write("main.py", "import logic");
        write("logic.py", "first");
        Map<String, String> recorded = NONE.with("now", node).hashes();

        write("logic.py", "second");

        assertThat(NONE.with("now", node).changesSince(recorded)).containsExactly("logic.py of now");
    }

    @ParameterizedTest
    @CsvSource({"far/py/node.py, true", "far/py/tuning.json, true", "far/py/util/knobs.py, true",
        "far/py/plot.py, false", "a/b/c/d/s, false"})
    void aRunEndsOnlyForWhatAWrapperLeadsTo(String changed, boolean ends) throws IOException {
        write("far/py/node.py", "import tuning");
        write("far/py/tuning.py", "from util import knobs\nopen('tuning.json')");
        for (String name : List.of("far/py/tuning.json", "far/py/util/knobs.py", "far/py/plot.py", "a/b/c/d/s")) {
            write(name, "first");
        }
        Path wrapper = write("a/b/c/d/wrapper",
                "#!/bin/sh\nTOP=" + directory.resolve("far/py") + "\nsed 's/.*/&/' | python3 \"$TOP/node.py\"");
        Fingerprint fingerprint = NONE.with("", wrapper);

        write(changed, "second");

        assertThat(catchThrowable(() -> fingerprint.requireUnchanged("")) != null).isEqualTo(ends);
    }

    /** In each layout, {@code start} leads to the last file. It names {@code plot} only in a comment. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            start        | #!/bin/sh;cd sub && exec python3 node.py            | sub/node.py
            start        | #!/bin/sh;cd ./pm && exec python3 -m counter        | pm/counter/__main__.py
            bin/start.js | // see plot.js;/* plot */;require("../lib/main")    | lib/main.js
            start.ts     | import { add } from './counter.ts'                  | counter.ts
            Start.java   | class Start { Counter counter = new Counter() }     | Counter.java
            start.py     | path.insert(0, join(here, "src"));import tuning     | src/tuning.py
            bin/start.py | path.append(join(here, "..", "lib"));import tuning  | lib/tuning.py
            start.js     | require("./config")                                 | config.json
            bin/start    | #!/usr/bin/ruby;require_relative "../lib/counter"   | lib/counter.rb
            start.py     | \"""A node;for plot\""";from app import main          | common/knobs.py
            """)
    void followsTheUsualLayouts(String start, String lines, String reached) throws IOException {
        Path program = write(start, lines.replace(';', '\n'));
        write("app/main.py", "from common import knobs");
        write(reached, "first");
        List<Path> plots = List.of(write("bin/plot.js", "first"), write("plot.py", "first"));
        Fingerprint fingerprint = NONE.with("", program);

        for (Path plot : plots) {
            Files.writeString(plot, "second");
        }
        fingerprint.requireUnchanged("");
        Path changed = write(reached, "second");

        assertThat(catchThrowable(() -> fingerprint.requireUnchanged(""))).hasMessageStartingWith(changed + " has");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '%', quoteCharacter = '`', textBlock = """
            start    % ./node 2>>stats.txt <settings.json                     % settings.json
            start    % ./node <settings.json 2>> "$(dirname "$0")/stats.txt"  % settings.json
            start    % LOG=$here/stats.txt~cat settings.json | tee -a "$LOG"  % settings.json
            start    % java -Xlog:gc:file=$here/stats.txt @settings.json      % settings.json
            start.py % dump(open("settings.json"), open(join(dirname(f), 'stats.txt'), mode='a')) % settings.json
            start.py % stats = join(HERE, "stats.txt")~open(stats, "w").write(read("settings.json")) % settings.json
            start.py % (HERE / "stats.txt").write_text(read("settings.json")) % settings.json
            start.py % BOTH = "settings.json"~load(BOTH)~open(BOTH, "w")      % settings.json
            start.js % fs.appendFileSync(path.join(__dirname, "stats.txt"), () => read("settings.json")) % settings.json
            start.py % SET = load("settings.json")~basicConfig(level=SET[0])  % settings.json
            start    % java -Xlog:gc:$here/stats.txt @settings.json           % settings.json
            start.py % store = {}~open("settings.json")                       % settings.json
            start.py % A = \"""a~\"""~open("settings.json")~\"""b\"""         % settings.json
            start.py % import sys, store                                      % store/sweep/plot.py
            start.py % import sys, \\~    store                                % store/sweep/plot.py
            start.py % from . import (~    store,~)                           % store/sweep/plot.py
            start.py % f(required=False,~  help="the store", x="settings.json") % settings.json
            start.py % open(~  join(here, "stats.txt"),~  "w")~"settings.json" % settings.json
            start    % . "$here/.env"                                         % .env
            start    % source .env                                            % .env
            start    % exec node --env-file=.env .                            % .env
            start.py % open(join(HERE, ".env"))                               % .env
            start.py % from dotenv import load_dotenv                         % .env
            start.js % read("settings.json", process.env.X, run().env)        % settings.json
            start    % exec java -cp out Node                                 % out/my/Node.class
            start    % exec java -cp "$(dirname "$0")/out:$MORE" my.Node      % out/my/Node.class
            start    % exec java --class-path "$here"/lib/* my.Node           % lib/node.jar
            """)
    void findsWhatAScriptReadsAndNothingElse(String name, String lines, String read) throws IOException {
        Path program = write(name, "#!/bin/sh\n" + lines.replace('~', '\n'));
        for (String file : List.of("stats.txt", "settings.json", "store/sweep/plot.py", "out/my/Node.class",
                "lib/node.jar", ".env")) {
            write(file, "first");
        }

        assertThat(NONE.with("", program).hashes()).containsOnlyKeys(name, read);
    }

    @Test
    void onlyCodeLeavesOutData() throws IOException {
        Path wrapper = write("start", "#!/bin/sh\nbin/node settings.json | python3 node.py");
        write("settings.json", "first");
        write("node.py", "first");
        writeProgram("bin/node", "first");

        assertThat(NONE.with("", wrapper).onlyCode().hashes())
                .containsOnlyKeys("start", "bin/node", "node.py");
    }

    @Test
    void aFileOfOptionsIsAPartOfTheProgram() throws IOException {
        Path options = write("options", "-Xss1m");
        Map<String, String> recorded = NONE.withJvm("-ea @" + options).hashes();

        write("options", "-Xint");

        assertThat(NONE.withJvm("-ea @" + options).changesSince(recorded))
                .containsExactly(options.toString());
    }

    @Test
    void aNewFileCountsOnlyIfTheScriptNamesIt() throws IOException {
        Path node = write("node.py", "#!/usr/bin/python3\nopen('settings.json')");
        Map<String, String> recorded = NONE.with("", node).hashes();

        write("plot.py", "first");
        write("settings.json", "first");

        assertThat(NONE.with("", node).changesSince(recorded)).containsExactly("settings.json");
    }

    @Test
    void aJarIsTheSameAnywhereIfItsClassesAre() throws IOException {
        Map<String, String> recorded = NONE.with("", jar("a", "node.1.cksum", "Node.class")).hashes();

        assertThat(NONE.with("", jar("b", "node.2.cksum", "Node.class")).changesSince(recorded)).isEmpty();
        assertThat(NONE.with("", jar("c", "node.1.cksum", "Other.class")).changesSince(recorded))
                .containsExactly("counterd-app.jar");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            class Lane { int size() { return 1; } } | class Lane {~// one~int size() {~return 1; } } |
            class Lane { Runnable task = () -> { }; } | class Lane {~~Runnable task = () -> {~}; } |
            class Lane { int size() { return 1; } } | class Lane { int size() { return 2; } } | Lane
            class Lane { class Inner { int size = 1; } } | class Lane { class Inner { int size = 2; } } | Lane
            class Lane { } | class Lane { } class Ring { } | Ring
            """)
    void aJarOfOursNamesTheSourceWhoseCodeHasChanged(String before, String after, String changed) throws IOException {
        Fingerprint first = NONE.with("now", compile(before));

        Fingerprint second = NONE.with("now", compile(after));

        assertThat(second.changesSince(first.hashes()))
                .isEqualTo(changed == null ? List.of() : List.of("gcounter/node/" + changed + ".java of now"));
        if (changed == null) {
            first.requireUnchanged("");
        } else {
            assertThat(catchThrowable(() -> first.requireUnchanged("")))
                    .hasMessageContaining("gcounter/node/" + changed + ".java");
        }
    }

    @ParameterizedTest
    @CsvSource({"gcounter/lab/document/page.css, false", "gcounter/services/etcd/errors.txt, false", "NOTES.md, false",
        "gcounter/node/notes.txt, false", "gcounter/node/tuning.properties, true", "table.txt, true"})
    void aResourceCountsByItsNameUnlessItIsANoteOrOfATool(String resource, boolean counts) throws IOException {
        write("resources/library.properties", "first");
        String jar = directory.resolve("node.jar").toString();
        run("jar", "cf", jar, "-C", directory.resolve("resources").toString(), ".");
        Map<String, String> recorded = NONE.with("", Path.of(jar)).hashes();

        write("resources/" + resource, "new");
        run("jar", "cf", jar, "-C", directory.resolve("resources").toString(), ".");

        assertThat(NONE.with("", Path.of(jar)).changesSince(recorded))
                .isEqualTo(counts ? List.of(resource) : List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '%', quoteCharacter = '`', textBlock = """
            exec node "$(dirname "$0")/my node.js"               % my node.js
            exec node "$here"/my\\ node.js                       % my node.js
            cd ./sub && exec node 'my node.js'                   % sub/my node.js
            top="$here/my copy"; exec "$top/bin/start"           % my copy/bin/start
            exec "TOP/Al's/bin/start"                            % Al's/bin/start
            exec "TOP/Copy (2)/bin/start"                        % Copy (2)/bin/start
            exec "$here/Copy (2)/start.js"                       % Copy (2)/start.js
            exec sh -c "'TOP/my copy/start.js'"                  % my copy/start.js
            python3 -c '"<{}>".format(open("delay.cfg"))'        % delay.cfg
            exec TOP/c++/bin/start                               % c++/bin/start
            tee -a "TOP/my logs/in.txt" | "TOP/my copy/start.js" % my copy/start.js
            """)
    void aPathMayHaveAnyCharacter(String code, String reached) throws IOException {
        write(reached, "first");
        write("my logs/in.txt", "output");
        Path wrapper = write("wrapper", "#!/bin/sh\n" + code.replace("TOP", directory.toString()));

        assertThat(NONE.with("", wrapper).hashes()).containsOnlyKeys("wrapper", reached);
    }

    @Test
    void aPathOutOfTheWrappersDirectoryLeavesItsNamesakeAlone() throws IOException {
        write("src/node.py", "used");
        write("second/src/node.py", "unused");
        Path wrapper = write("second/start", "#!/bin/sh\nexec python3 \"$(dirname \"$0\")/../src/node.py\"");

        assertThat(NONE.with("", wrapper).hashes()).containsOnlyKeys("start", "../src/node.py");
    }

    @Test
    void aRunThatStopsNamesEveryChangedFile() throws IOException {
        write("first.sh", "a=1");
        write("second.sh", "b=1");
        Fingerprint fingerprint = NONE.with("", write("start", "#!/bin/sh\n. ./first.sh\n. ./second.sh"));

        write("first.sh", "a=2");
        write("second.sh", "b=2");

        assertThat(catchThrowable(() -> fingerprint.requireUnchanged("")))
                .hasMessageContainingAll("first.sh", "second.sh");
    }

    private Path compile(String code) throws IOException {
        Path source = write("Lane.java", "package gcounter.node; " + code.replace('~', '\n'));
        Path classes = Files.createTempDirectory(directory, "classes");
        Path jar = directory.resolve("node.jar");
        run("javac", "-g", "-proc:none", "-d", classes.toString(), source.toString());
        run("jar", "cf", jar.toString(), "-C", classes.toString(), ".");
        return jar;
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments)).isZero();
    }

    @Test
    void watchesTwoProgramsOfTheSameName() throws IOException {
        Path one = write("a/node.py", "first");
        Path other = write("b/node.py", "first");
        Fingerprint first = NONE.with("", one).with("", other);

        write("b/node.py", "second");

        assertThat(NONE.with("", one).with("", other).changesSince(first.hashes())).containsExactly("node.py");
        assertThat(catchThrowable(() -> first.requireUnchanged(""))).hasMessageStartingWith(other + " has");
    }

    @Test
    void tellsADeletedProgramFromAChangedOne() throws IOException {
        Path node = write("target/node", "first");
        Fingerprint fingerprint = NONE.with("", node);

        Files.delete(node);

        assertThat(catchThrowable(() -> fingerprint.requireUnchanged("")))
                .hasMessageStartingWith(node + " was deleted");
        write("target/node", "first");
        assertThat(catchThrowable(() -> fingerprint.requireUnchanged(""))).isNull();
    }

    @ParameterizedTest
    @CsvSource({"DELAY, 5, true", "DELAY, '', true", "BATCH, 1, true", "JAVA_TOOL_OPTIONS, -Dsize=2, true",
        "DELAY, 1, false", "DEL, 5, false", "EDITOR, vi, false", "PATH, /opt/bin, false", "PWD, /opt, false",
        "STY, 2, false", "JDK, /opt, false", "CI, true, false", "TRAIL, 1, false", "FAST, '', true",
        "delay_ms, 5, true", "PRINTED, 1, true", "IN_RUBY, 1, true", "JDK_JAVA_OPTIONS, '', false"})
    void aVariableCountsIfTheProgramNamesIt(String name, String value, boolean counts) throws IOException {
        Path node = write("node.py", """
                # CI runs this too
                os.environ['DELAY'], os.environ['PATH'], os.environ['PWD'], 'FAST' in os.environ
                run('./helper.bin') or fail('install JDK 25') # TRAIL runs it
                os.getenv('delay_ms'), run('printenv PRINTED')
                #{ENV['IN_RUBY']}
                """);
        writeProgram("helper.bin", "\0STYLEBATCHMODE\0");
        Map<String, String> variables = new HashMap<>(Map.of("DELAY", "1", "JAVA_TOOL_OPTIONS", "-Dsize=1",
                "XDG_CACHE_HOME", directory.resolve("cache").toString()));
        Map<String, String> recorded = Fingerprint.under(variables).with("", node).withJvm("").hashes();

        variables.put(name, value);

        assertThat(Fingerprint.under(variables).with("", node).withJvm("").changesSince(recorded))
                .isEqualTo(counts ? List.of("$" + name) : List.of());
    }

    /** A tilde ends a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '%', quoteCharacter = '`', textBlock = """
            start.py % \"""Runs in CI.\"""~def f():~  '''CI too'''~  pass #CI                 % CI             % false
            start.py % from os import environ~basicConfig(level=logging.DEBUG)              % DEBUG          % false
            start.py % class Settings:~  DELAY: int = 0                                     % DELAY          % true
            start.py % print("a # b", 7 // 2, f"{environ["DELAY"]}")                        % DELAY          % true
            start.py % f(~  \"""a\""", getenv("DELAY"))~\"""b\"""                           % DELAY          % true
            start.py % getenv("HOSTNAME")                                                   % HOSTNAME       % false
            start.py % pass                                                                 % PYTHONOPTIMIZE % true
            start.py % pass                                                                 % PYTHONSTARTUP  % false
            start.py % pass                                                        % PYTHONDONTWRITEBYTECODE % false
            start.py % pass                                                                 % NODE_OPTIONS   % false
            start.py % pass                                                                 % MAVEN_OPTS     % false
            start.js % run()                                                                % NODE_OPTIONS   % true
            start.js % run() // in CI~/* CI */                                              % CI             % false
            start.js % class A {~  #delay = get("a // b") ?? process.env.DELAY }            % DELAY          % true
            start.sh % #DELAY=1~run                                                         % DELAY          % false
            start.sh % [ $# = 0 ] && run ${0##*/} $DELAY                                    % DELAY          % true
            start.sh % . ./settings.env                                                     % INTERVAL       % true
            start.sh % . ./tuning.conf                                                      % BATCH          % true
            start.sh % . ./tuning.conf                                                      % DEBUG          % false
            start.sh % exec venv/bin/python3 logic.py                                       % DEBUG          % false
            start.py % pass                                                                 % LD_PRELOAD     % true
            start.sh % exec java -jar node.jar                                              % MAVEN_OPTS     % false
            start.sh % mvn exec:java                                                        % MAVEN_OPTS     % true
            start.sh % cargo run                                                            % MAVEN_OPTS     % false
            start.sh % go run .                                                             % GOMAXPROCS     % true
            start.go % func main() { os.Getenv("DELAY") }                                   % DELAY          % true
            start.go % func main() { } // in CI                                             % CI             % false
            start.sh % mvn exec:java                                                        % DEBUG          % false
            """)
    void eachLanguageNamesItsVariablesInItsOwnWay(String name, String lines, String variable, boolean counts)
            throws IOException {
        Path program = write(name, lines.replace('~', '\n'));
        write("settings.env", "INTERVAL=${INTERVAL:-0}");
        write("tuning.conf", "level=DEBUG\nsize=${BATCH:-1}");
        write("logic.py", "pass");
        writeProgram("venv/bin/python3", "\0DEBUG\0");
        write("node.jar", "classes");
        Map<String, String> variables = Map.of(variable, "1", "XDG_CACHE_HOME", directory.toString());

        assertThat(Fingerprint.under(variables).with("", program).hashes().containsKey("$" + variable))
                .isEqualTo(counts);
    }

    @ParameterizedTest
    @CsvSource({"node.sh, '\n  # a remark\n', false", "counter, '\n# a remark', false", "node.sh, '\nx=-Xint', true",
        "node.sh, ' # a remark', false", "node.sh, ' \"a # word\"', true", "wrapper, '\n# a remark', true"})
    void aCommentInOurLauncherIsNoChange(String edited, String more, boolean counts) throws IOException {
        write("node.sh", "run");
        writeProgram("counter", "#!/bin/sh\n. ./node.sh\nrun counter/target/counter-app.jar $COUNTER_JAVA_OPTS");
        Path wrapper = write("wrapper", "#!/bin/sh\nexec ./counter");
        Fingerprint first = NONE.with("", wrapper);

        Files.writeString(directory.resolve(edited), more, StandardOpenOption.APPEND);

        assertThat(NONE.with("", wrapper).changesSince(first.hashes())).isEqualTo(counts ? List.of(edited) : List.of());
        assertThat(catchThrowable(() -> first.requireUnchanged("")) != null).isEqualTo(counts);
    }

    @Test
    void aSwitchNeedsNoKey() throws IOException {
        Fingerprint fingerprint = Fingerprint.under(Map.of("PYTHONUNBUFFERED", "1")).with("", write("node.py", "pass"));

        assertThat(fingerprint.hashes()).containsEntry("$PYTHONUNBUFFERED", "1");
    }

    @Test
    void aLargeBundleCountsLikeASmallScript() throws IOException {
        Path bundle = writeProgram("bundle", "#!/usr/bin/env node\n" + "run();".repeat(20_000)
                + "spin(process.env.SPIN, read('settings.json'))");
        write("settings.json", "first");
        Map<String, String> variables = Map.of("NODE_OPTIONS", "--jitless", "SPIN", "1", "MAVEN_OPTS", "-Xint",
                "XDG_CACHE_HOME", directory.toString());

        assertThat(Fingerprint.under(variables).with("", bundle).hashes())
                .containsOnlyKeys("bundle", "settings.json", "$NODE_OPTIONS", "$SPIN");
    }

    /** Whoever lacks the key gets another hash for the right guess. */
    @Test
    void theHashOfAVariableNeedsAKeyThatOnlyItsUserCanRead() throws IOException {
        Path node = write("node.py", "os.environ['PIN']");
        write("file", "no directory");

        List<String> hashes = Stream.of("mine", "mine", "theirs", "file", "file")
                .map(cache -> Map.of("PIN", "1234", "XDG_CACHE_HOME", directory.resolve(cache).toString()))
                .map(variables -> Fingerprint.under(variables).with("", node).hashes().get("$PIN")).toList();

        assertThat(hashes.get(1)).isEqualTo(hashes.getFirst());
        assertThat(hashes.subList(1, hashes.size())).doesNotHaveDuplicates();
        assertThat(Files.getPosixFilePermissions(directory.resolve("mine/gcounter/key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void theFirstHashedVariableIsNoChangeOfTheKey() throws IOException {
        Path node = write("node.py", "os.getenv('DELAY')");
        Fingerprint unset = NONE.with("", node);
        Map<String, String> variables = Map.of("DELAY", "50", "XDG_CACHE_HOME", directory.toString());
        Fingerprint set = Fingerprint.under(variables).with("", node);

        assertThat(set.changesSince(unset.hashes())).containsExactly("$DELAY");
        assertThat(unset.changesSince(set.hashes())).containsExactly("$DELAY");
    }

    @ParameterizedTest
    @CsvSource({"-Xmx100m, false", "-Dsize=1, true"})
    void onlyAMaskedValueNeedsTheKey(String options, boolean isMasked) throws IOException {
        Map<String, String> variables = Map.of("JAVA_TOOL_OPTIONS", options, "XDG_CACHE_HOME", directory.toString());
        Map<String, String> recorded = Fingerprint.under(variables).withJvm("").hashes();

        Files.deleteIfExists(directory.resolve("gcounter/key"));

        List<String> changes = Fingerprint.under(variables).withJvm("").changesSince(recorded);
        assertThat(changes).hasSize(isMasked ? 1 : 0).allMatch(change -> change.matches("\\$JAVA_TOOL_\\w+ .*key.*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"OTHER=%s; $OTHER", "export OTHER=\"%s\"; ${OTHER}", "OTHER=${OTHER:-%s}; \"$OTHER\"",
        "OTHER=$(dirname \"$0\")/../far/other; $OTHER", "${OTHER:-%s}", "OTHER=%s; ${OTHER:?}",
        "TOP=%s/..\nOTHER=$TOP/other\n$OTHER", "TOP=%s/..\n${OTHER:-${TOP}/other}"})
    void findsAProgramInTheDirectoryThatAVariableHolds(String start) throws IOException {
        write("clone/bin/counter", "first");
        Path other = write("far/other/bin/counter", "first").getParent().getParent();
        Path wrapper = write("clone/wrapper", "#!/bin/sh\n" + start.formatted(other) + "/bin/counter");

        assertThat(NONE.with("", wrapper).hashes()).containsOnlyKeys("wrapper", "../far/other/bin/counter");
    }

    private Path jar(String build, String checksum, String entry) throws IOException {
        Path jar = write(build + "/counterd-app.jar", "");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("META-INF/sources/" + checksum));
            out.putNextEntry(new ZipEntry(entry));
        }
        return jar;
    }

    @ParameterizedTest
    @CsvSource({"$(dirname \"$0\")/counter", "${0%/*}/counter", "$here/counter"})
    void findsTheProgramBesideAWrapper(String path) throws IOException {
        writeProgram("counter", "first");
        write("total", "first");
        Path wrapper = write("pinned", "#!/bin/sh\nexec taskset -c 0 \"" + path + "\" --file \"$here/total\"");

        assertThat(NONE.with("", wrapper).hashes()).containsOnlyKeys("pinned", "counter");
    }

    @Test
    void followsALinkToAProgram() throws IOException {
        write("far/away/library.sh", "first");
        Path launcher = write("far/away/launcher", "#!/bin/sh\n. \"$home/library.sh\"");
        Path link = Files.createSymbolicLink(directory.resolve("mine"), launcher);

        assertThat(NONE.with("", link).hashes()).containsKey("far/away/library.sh");
    }

    @Test
    void aBackupIsNoModuleBecauseAVariableHasItsName() throws IOException {
        write("wire.py", "first");
        write("old/wire.py", "first");
        Path node = write("node.py", "import wire\nold = 0");

        assertThat(NONE.with("", node).hashes()).containsOnlyKeys("node.py", "wire.py");
    }
}
