package gcounter.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.VariableElement;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/** With {@code --rev}, the code in JMH's forks must not carry copies of the working tree's constants. */
class NodeConstantsTest {
    /** The packages that run in a fork. A baseline node is built from each revision, so it may have copies. */
    private static final String FORK_SOURCE = ".*/bench/((addpath|parser|wholenode)/)?\\w+\\.java";

    @Test
    void noBenchmarkNamesAConstantOfTheNode() throws IOException {
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        List<String> copies = new ArrayList<>();
        try (StandardJavaFileManager manager = javac.getStandardFileManager(null, null, StandardCharsets.UTF_8);
                Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            List<Path> sources = files.filter(file -> file.toString().matches(FORK_SOURCE)).toList();
            JavacTask task = (JavacTask) javac.getTask(null, manager, null, List.of("-proc:none"), null,
                    manager.getJavaFileObjectsFromPaths(sources));
            Iterable<? extends CompilationUnitTree> units = task.parse();
            task.analyze();
            units.forEach(unit -> findConstants(Trees.instance(task), unit, copies));
        }

        assertThat(copies).as("the search works").contains("gcounter.bench.RequestBlock.REQUESTS");
        assertThat(copies).as("read these through NodeConstants").noneMatch(name -> name.startsWith("gcounter.node."));
    }

    private static void findConstants(Trees trees, CompilationUnitTree unit, List<String> found) {
        new TreePathScanner<Void, Void>() {
            @Override
            public Void scan(Tree tree, Void nothing) {
                if (tree != null && trees.getElement(new TreePath(getCurrentPath(), tree))
                        instanceof VariableElement one && one.getConstantValue() != null) {
                    found.add(one.getEnclosingElement() + "." + one);
                }
                return super.scan(tree, nothing);
            }
        }.scan(new TreePath(unit), null);
    }
}
