package gcounter.bench.cli;

import static gcounter.bench.tool.results.JmhJson.forks;

import com.google.common.base.Splitter;
import gcounter.bench.tool.results.JmhJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs {@code bench report} and {@code bench compare} in a temporary directory. */
abstract class AbstractReportTest {
    static final String ALLOCATION = "gc.alloc.rate.norm";

    static final int PASSES = 0;
    static final int FAILS = 1;
    static final int CANT_TELL = 2;
    static final int BAD_ARGUMENTS = 254;

    @TempDir
    Path directory;
    final ByteArrayOutputStream output = new ByteArrayOutputStream();

    /** Returns the exit status. */
    int bench(List<String> args, String flags) {
        List<String> all = new ArrayList<>(args);
        all.addAll(List.of("--out", directory.toString()));
        Stream.of(flags.split(" ")).filter(word -> !word.isEmpty()).forEach(all::add);
        return bench(all.toArray(String[]::new));
    }

    /** Runs a command as it is given, and returns its exit status. */
    int bench(String... args) {
        output.reset();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        return Bench.execute(directory, out, out, args);
    }

    /** Returns the output of the last command, with single spaces. */
    String output() {
        return output.toString(StandardCharsets.UTF_8).replaceAll(" +", " ");
    }

    int report(String flags, List<JmhJson> results) throws IOException {
        return bench(List.of("report", file("results.json", results)), flags);
    }

    int compare(String flags, List<JmhJson> old, List<JmhJson> now) throws IOException {
        return bench(List.of("compare", file("old.json", old), file("new.json", now)), flags);
    }

    String file(String name, Object content) throws IOException {
        return Files.writeString(directory.resolve(name), content.toString()).toString();
    }

    JsonNode json(String name) throws IOException {
        return new ObjectMapper().readTree(directory.resolve(name).toFile());
    }

    /**
     * Turns a line such as {@code B.c impl=old size=1: 10 ns} into a result of plain JMH. That is method c of class
     * a.B, with two parameters. It has three forks within 1 % of that time.
     */
    static JmhJson result(String line) {
        List<String> halves = Splitter.on(": ").splitToList(line);
        List<String> words = Splitter.on(' ').splitToList(halves.get(0));
        double nanos = Double.parseDouble(halves.get(1).replace(" ns", ""));
        JmhJson result = new JmhJson("a." + words.get(0), forks(nanos)).field("rounds", null);
        for (String param : words.subList(1, words.size())) {
            List<String> nameAndValue = Splitter.on('=').splitToList(param);
            result.param(nameAndValue.get(0), nameAndValue.get(1));
        }
        return result;
    }

    static List<JmhJson> results(String... lines) {
        return Stream.of(lines).map(AbstractReportTest::result).toList();
    }
}
