package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Programs;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Mistakes that people make in their first node, in five languages. Each is a change of a counter that works, and the
 * output alone has to name the reason.
 */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
class FirstNodeIT {
    private static final Path NODES = Path.of("..", "src", "test", "nodes", "first");
    /** A branch for the node in Python. It takes a lock, tries it again and again, and then answers only errors. */
    private static final String GIVES_UP = """
            elif request["src"] != "seq-kv":
                for total in range(total + 1, 14):
                    lock = {"type": "cas", "key": "lock", "from": 0, "to": 1, "create_if_not_exists": True}
                    print(json.dumps({"src": "n0", "dest": "seq-kv", "body": {**lock, "msg_id": total}}))
                answer(request, {"type": "error", "code": 11})
            """.indent(4);

    @TempDir
    private Path directory;

    /**
     * A mistake.
     *
     * @param program   the counter that works, by its suffix
     * @param right     the text to replace
     * @param wrong     the replacement, which has the mistake
     * @param explained what the output has to say, as a regular expression, however it breaks lines
     * @param flags     for the test
     */
    private record Mistake(String name, String program, String right, String wrong, String explained,
                           String... flags) {
        @Override
        public String toString() {
            return name + " (" + program + ")";
        }
    }

    private static List<Mistake> mistakes() {
        return List.of(
                new Mistake("doesn't flush", "pl", "$| = 1;", "", "did not answer init within 2 s\\. It has "
                        + "printed nothing.* raise --init-timeout.* flush stdout", "--init-timeout", "2"),
                new Mistake("forgets the line feed", "js", " + '\\n'", "", "without a line feed at its end, and "
                        + "Maelstrom reads whole lines: \\{\"src\":\"n0\"", "--init-timeout", "5"),
                new Mistake("prints a greeting", "sh", "total=0", "total=0; echo 'counter started'",
                        "not a message: `counter started` .* log to stderr"),
                new Mistake("sends a request before it knows its name", "sh", "total=0",
                        "total=0; echo '{\"dest\":\"seq-kv\",\"body\":{\"type\":\"read\",\"key\":1}}'",
                        "\\(no src\\)\\. Wait for init, and use its node_id as the src"),
                new Mistake("prints its empty state", "sh", "total=0", "total=0; echo '{}'",
                        "not a message: `\\{}` .* log to stderr"),
                new Mistake("prints the language's own notation", "py", "json.dumps(message)", "message",
                        "\\{'src': 'n0'.*not well-formed JSON: .*double.quote"),
                new Mistake("prints JSON over several lines", "py", "json.dumps(message)",
                        "json.dumps(message, indent=2)", "a message has to be one line"),
                new Mistake("encodes twice", "js", "src, body}",
                        "src, body: JSON.stringify(body)}", "body is not an object but a string"),
                new Mistake("misspells a field of the message", "pl", "dest => $request->{src}",
                        "dst => $request->{src}", "an unknown field 'dst' beside src, dest and body"),
                new Mistake("forgets in_reply_to", "pl", "$body{in_reply_to} = $request->{body}{msg_id};", "",
                        "It sent \\{.*\"init_ok\".*, whose in_reply_to is not the request's msg_id: Maelstrom expects "
                        + "\\{\"type\":\"init_ok\",\"in_reply_to\":1}", "--init-timeout", "5"),
                new Mistake("answers add without in_reply_to", "c", "number(line, \"\\\"msg_id\\\":\")",
                        "strcmp(type, \"add\") ? number(line, \"\\\"msg_id\\\":\") : 0",
                        "n0 answered c1 .*, but that client had sent no such request: in_reply_to was 0"),
                new Mistake("answers with a string", "js", "value: total", "value: String(total)", "answered with "
                        + "\\{.*\"value\":\"\\d+\".*Maelstrom expects \\{\"type\":\"read_ok\",\"value\":WHOLE NUMBER"),
                new Mistake("answers with another type", "sh", "answer '\"type\":\"add_ok\"'",
                        "answer '\"type\":\"added\"'", "answered with \\{.*\"added\".*expects \\{\"type\":\"add_ok\""),
                new Mistake("answers with a field too many", "py", "{\"type\": \"add_ok\"}",
                        "{\"type\": \"add_ok\", \"value\": total}",
                        "expects \\{\"type\":\"add_ok\".* and no other field"),
                new Mistake("sends unused fields as null", "py", "{\"type\": \"add_ok\"}",
                        "{\"type\": \"add_ok\", **dict.fromkeys(map(str, range(100)))}",
                        "× malformed reply from n0: answered with \\{[^}]*…[^}]*}, but Maelstrom expects "
                        + "\\{\"type\":\"add_ok\",\"in_reply_to\":\\d+} and no other field, not even as null"),
                new Mistake("writes another node's name", "js", "src: request.dest", "src: 'n1'",
                        "in the name of 'n1': the src of its messages has to be the node_id"),
                new Mistake("misspells a service", "py", "    total += ", "    print(json.dumps({\"src\": \"n0\", "
                        + "\"dest\": \"seq_kv\", \"body\": {\"type\": \"read\", \"key\": 1}}))\n        total += ",
                        "'seq_kv', which does not exist\\. Did you mean 'seq-kv'\\?"),
                new Mistake("answers errors", "pl", "answer($request, type => 'add_ok')",
                        "answer($request, type => 'error', code => 13, text => 'database is locked')",
                        "Not one add succeeded.* × error 13 \\(crash\\) from n0: database is locked"),
                new Mistake("answers only errors, and gets a read first", "py", "    body[\"in_reply_to\"]",
                        "    if body[\"type\"] != \"init_ok\":\n        body = {\"type\": \"error\", \"code\": 13}\n"
                        + "    body[\"in_reply_to\"]", "Not one add succeeded.* → n0 add \\d operation [1-9]",
                        "--seed", "2"),
                new Mistake("gives up on a lock in its first read", "py",
                        "    elif request[\"body\"][\"type\"] == \"add\"", GIVES_UP + "    elif False",
                        "Not one add succeeded.* Every recorded CAS on the key lock",
                        "--seed", "2", "--keep-messages", "1000"),
                new Mistake("throws an exception", "py", "request[\"body\"][\"delta\"]", "request[\"delta\"]",
                        "ended with exit status 1\\..*KeyError: 'delta'"),
                new Mistake("ends after a message", "sh", "    esac", "    esac; exit",
                        "ended with exit status 0 \\(a node has to run until its stdin ends\\)"),
                new Mistake("writes where it must not", "c", "total += number", "*(volatile long *) 8 += number",
                        "ended with exit status 139 \\(SIGSEGV\\)"),
                new Mistake("keeps the last add only", "pl", "$total += ", "$total = ", "Read \\d+ at n0 answered "
                        + "\\d, but the acknowledged adds come to"),
                new Mistake("answers every read with -1", "py", "\"value\": total", "\"value\": -1", "at n0 answered "
                        + "-1, but the counter starts at 0 and only grows"),
                new Mistake("counts twice", "c", "total += ", "total += 2 * ", "but the adds come to only"),
                new Mistake("keeps its adds to itself", "js", "'\\n'", "'\\n'", "The nodes had .* s to agree "
                        + "\\(--recovery-time", "--node-count", "2"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void isExplained(Mistake mistake) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("test", "--bin", program(mistake).toString(), "--node-count",
                "1", "--rate", "20", "--time-limit", "1", "--recovery-time", "0.1", "--no-report", "--seed", "1"));
        arguments.addAll(List.of(mistake.flags));
        StringWriter output = new StringWriter();
        Main.commandLine(directory).setOut(new PrintWriter(output)).setErr(new PrintWriter(output))
                .execute(arguments.toArray(String[]::new));
        assertThat(output.toString().replaceAll("\\s+", " ")).containsPattern(mistake.explained);
    }

    /** The node with the mistake in it. */
    private Path program(Mistake mistake) throws IOException, InterruptedException {
        String source = Files.readString(NODES.resolve("counter." + mistake.program));
        assertThat(source).contains(mistake.right);
        Path program = directory.resolve("counter." + mistake.program);
        Programs.write(program, source.replace(mistake.right, mistake.wrong));
        if (mistake.program.equals("c")) {
            Needs.program("cc");
            Path compiled = directory.resolve("counter");
            ProcessBuilder compiler = new ProcessBuilder("cc", "-o", compiled.toString(), program.toString())
                    .inheritIO();
            assertThat(Await.exit(compiler.start())).isZero();
            return compiled;
        }
        String interpreter = source.substring(0, source.indexOf('\n')).replaceAll(".*[/ ]", "");
        Needs.program(interpreter);
        return program;
    }
}
