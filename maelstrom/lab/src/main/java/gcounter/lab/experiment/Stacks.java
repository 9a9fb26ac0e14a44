package gcounter.lab.experiment;

import gcounter.lab.document.text.Html;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import one.convert.Arguments;
import one.convert.FlameGraph;

/**
 * The call stacks of a flame graph, with their weights. async-profiler's converter reads and draws them. Immutable.
 *
 * @param weights by stack, whose frames are separated by semicolons, the outermost first
 */
public record Stacks(Map<String, Double> weights) {
    private static final String COMPILING = "compiling";
    /** A Java method. Its suffix says whether it was interpreted, compiled or inlined. */
    private static final Pattern JAVA_FRAME = Pattern.compile("(?:.*/)?(.+)_\\[[01ij]]");
    private static final Pattern COLLECTOR = Pattern.compile("VM_\\w*Collect|GCThread|(?:GangWorker|WorkerThread)::");
    /** The number and address in the name of a lambda's class differ from process to process. */
    private static final Pattern LAMBDA_ID = Pattern.compile("(?:\\$\\d+)?[./]0x\\p{XDigit}+");

    /** Reads flame graphs, and adds them up. */
    public static Stacks read(List<Path> graphs) throws IOException {
        Map<String, Double> weights = new TreeMap<>();
        for (Path graph : graphs) {
            ByteArrayOutputStream collapsed = new ByteArrayOutputStream();
            FlameGraph.parse(graph.toString(), new Arguments("-o", "collapsed")).dump(collapsed);
            collapsed.toString(StandardCharsets.UTF_8).lines().forEach(line -> {
                int space = line.lastIndexOf(' ');
                weights.merge(LAMBDA_ID.matcher(line.substring(0, space)).replaceAll(""),
                        Double.valueOf(line.substring(space + 1)), Double::sum);
            });
        }
        return new Stacks(weights);
    }

    Stacks withoutCompiling() {
        Map<String, Double> kept = new TreeMap<>(weights);
        kept.keySet().removeIf(stack -> function(stack).equals(COMPILING));
        return new Stacks(kept);
    }

    /** Scales the weights so that they add up to a total. */
    Stacks scaledTo(double total) {
        double sum = weights.values().stream().mapToDouble(Double::doubleValue).sum();
        Map<String, Double> scaled = new TreeMap<>(weights);
        scaled.replaceAll((stack, weight) -> weight * total / sum);
        return new Stacks(scaled);
    }

    /** Returns the weight of each function, without that of the Java methods that it calls. */
    Map<String, Double> byFunction() {
        Map<String, Double> functions = new TreeMap<>();
        weights.forEach((stack, weight) -> functions.merge(function(stack), weight, Double::sum));
        return functions;
    }

    /** Native code counts for the Java method that called it, because that is the code that people can change. */
    private static String function(String stack) {
        if (stack.contains("CompileBroker::compiler_thread_loop")) {
            return COMPILING;
        }
        String[] frames = stack.split(";");
        for (int i = frames.length - 1; i >= 0; i--) {
            Matcher method = JAVA_FRAME.matcher(frames[i]);
            if (method.matches()) {
                return method.group(1);
            }
        }
        return COLLECTOR.matcher(stack).find() ? "collecting garbage" : frames[frames.length - 1];
    }

    /** Draws a flame graph. */
    public void draw(String title, Path file) throws IOException {
        write(graph(title), file);
    }

    /** Draws a flame graph whose colours show the change from a reference. */
    void drawAgainst(Stacks reference, String title, Path file) throws IOException {
        FlameGraph graph = graph(title);
        graph.diff(reference.graph(title));
        write(graph, file);
    }

    private FlameGraph graph(String title) throws IOException {
        Arguments arguments = new Arguments("-o", "html");
        arguments.title = Html.of("%s", title).text(); // the converter does not escape it
        arguments.inverted = true; // with the root at the top, the wide frames are on the first screen
        FlameGraph graph = new FlameGraph(arguments);
        graph.parseCollapsed(new StringReader(weights.entrySet().stream()
                .map(stack -> stack.getKey() + " " + Math.round(stack.getValue())).collect(Collectors.joining("\n"))));
        return graph;
    }

    private static void write(FlameGraph graph, Path file) throws IOException {
        Files.createDirectories(file.getParent());
        try (OutputStream out = Files.newOutputStream(file)) {
            graph.dump(out);
        }
    }
}
