package gcounter.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import gcounter.node.safeguard.Safeguard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Finds methods and variables in the source with the compiler's parser, so that no test quotes the node's code. A place
 * is named by its {@link Safeguard} mark. Any method can also be named as {@code Class.method}.
 */
final class SourcePlaces extends TreeScanner<Void, CompilationUnitTree> {
    private static final SourcePlaces ALL = parse(Repository.path("counter-node/src"),
            Repository.path("maelstrom/services/src/main"), Path.of("src").toAbsolutePath());

    private final Map<String, Place> marks = new HashMap<>();
    private final Map<String, Place> methods = new HashMap<>();
    private final SourcePositions positions;

    /** The statements of a method without their braces, or the value of a variable. */
    record Place(Path file, int start, int end) {}

    private SourcePlaces(SourcePositions positions) {
        this.positions = positions;
    }

    static Place named(String name) {
        Place place = ALL.marks.getOrDefault(name, ALL.methods.get(name));
        assertThat(place).as("the mark or method \"%s\"; the marks are %s", name, ALL.marks.keySet()).isNotNull();
        return place;
    }

    private static SourcePlaces parse(Path... directories) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            Set<Path> sources = new TreeSet<>();
            for (Path directory : directories) {
                try (Stream<Path> paths = Files.walk(directory)) {
                    paths.filter(path -> path.toString().endsWith(".java")).forEach(sources::add);
                }
            }
            JavacTask task = (JavacTask) compiler.getTask(null, files, null, null, null,
                    files.getJavaFileObjectsFromPaths(sources));
            SourcePlaces places = new SourcePlaces(Trees.instance(task).getSourcePositions());
            task.parse().forEach(unit -> places.scan(unit, unit));
            return places;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Void visitMethod(MethodTree method, CompilationUnitTree unit) {
        if (method.getBody() != null) {
            Place body = place(unit, method.getBody(), 1);
            methods.put(body.file.getFileName().toString().replace(".java", "." + method.getName()), body);
            note(method.getModifiers(), body);
        }
        return super.visitMethod(method, unit);
    }

    @Override
    public Void visitVariable(VariableTree variable, CompilationUnitTree unit) {
        if (variable.getInitializer() != null) {
            note(variable.getModifiers(), place(unit, variable.getInitializer(), 0));
        }
        return super.visitVariable(variable, unit);
    }

    private Place place(CompilationUnitTree unit, Tree tree, int braces) {
        return new Place(Path.of(unit.getSourceFile().toUri()), (int) positions.getStartPosition(unit, tree) + braces,
                (int) positions.getEndPosition(unit, tree) - braces);
    }

    private void note(ModifiersTree modifiers, Place place) {
        for (AnnotationTree annotation : modifiers.getAnnotations()) {
            if (annotation.getAnnotationType().toString().equals(Safeguard.class.getSimpleName())) {
                String mark = (String) ((LiteralTree) annotation.getArguments().get(0)).getValue();
                assertThat(marks.put(mark, place)).as("another place with the mark \"%s\"", mark).isNull();
            }
        }
    }
}
