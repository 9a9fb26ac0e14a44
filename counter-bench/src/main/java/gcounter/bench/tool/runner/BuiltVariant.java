package gcounter.bench.tool.runner;

import gcounter.lab.experiment.Builds;
import gcounter.lab.experiment.Variant;
import gcounter.lab.program.NodeJvm;
import gcounter.lab.program.Revision;
import gcounter.lab.run.Provenance;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;

/**
 * A variant of the node whose program is built. Benchmarks of whole nodes start that program. The others run the node's
 * classes in the fork itself, so there the fork gets the JDK, the JVM options and the classes. Immutable.
 *
 * @param name       the name in answers; empty when the run has no variants
 * @param counter    the launcher of another revision; null for the one in the repository
 * @param provenance what the report says about it; null for nothing
 */
public record BuiltVariant(String name, Path counter, NodeJvm jvm, Provenance provenance) {
    /** The node as it is, in a run without variants. */
    public static final BuiltVariant NONE = new BuiltVariant("", null, new NodeJvm(null, ""));

    private static final String LAUNCHER = "maelstrom/counter";
    /** One jar has all baselines, and it is built in the same directory as the node. */
    private static final String BASELINE = "counter-bench/mutex-node";
    private static final String JAR = "counter-node/target/counter-node-app.jar";
    private static final String CLASS_PATH = "java.class.path";

    public BuiltVariant(String name, Path counter, NodeJvm jvm) {
        this(name, counter, jvm, null);
    }

    /**
     * Builds the revisions among the variants.
     *
     * @param hasBaselines whether the baseline nodes of each revision are needed too
     * @param home         the repository
     */
    static List<BuiltVariant> of(List<Variant> variants, boolean hasBaselines, Path home, Builds builds)
            throws IOException, InterruptedException, Revision.BuildException {
        Path launcher = home.resolve(LAUNCHER);
        List<String> names = variants.stream().map(Variant::name).toList();
        List<BuiltVariant> built = new ArrayList<>();
        for (Variant variant : variants) {
            if (hasBaselines) {
                builds.program(home.resolve(BASELINE), variant);
            }
            Path counter = builds.program(launcher, variant).orElse(null);
            Variant reference = variants.get(Variant.referenceOf(built.size(), names));
            Provenance provenance = variant.equals(Variant.NONE) ? null
                    : builds.provenance(launcher, variant, reference);
            built.add(new BuiltVariant(variant.name(), counter, variant.jvm(), provenance));
        }
        return built;
    }

    /** Returns a copy with one more JVM option. */
    BuiltVariant with(String option) {
        return new BuiltVariant(name, counter, new NodeJvm(jvm.jdk(), (jvm.options() + " " + option).strip()));
    }

    /**
     * Sets this variant's JDK for a fork that runs the node's classes.
     *
     * @return the JVM options that the fork needs as well
     */
    List<String> applyTo(ChainedOptionsBuilder fork) {
        if (jvm.jdk() != null) {
            fork.jvm(jvm.jdk().resolve("bin/java").toString());
        }
        return jvm.options().isBlank() ? List.of() : List.of(jvm.options().strip().split("\\s+"));
    }

    /** A step during which JMH may start a fork. */
    interface Launch<T, E extends Exception> {
        T run() throws E;
    }

    /** Gives this variant's classes to the forks of a step. JMH takes their class path from a system property. */
    <T, E extends Exception> T withItsClasses(Launch<T, E> launch) throws E {
        String usual = System.getProperty(CLASS_PATH);
        System.setProperty(CLASS_PATH, classPath(usual));
        try {
            return launch.run();
        } finally {
            System.setProperty(CLASS_PATH, usual);
        }
    }

    /** The classes of another revision come before those in the jar of the benchmarks. */
    String classPath(String usual) {
        return counter == null ? usual : jar() + File.pathSeparator + usual;
    }

    /** Returns the node's jar of a revision. */
    Path jar() {
        return counter.getParent().resolveSibling(JAR);
    }
}
