package gcounter.maelstrom.sweep;

import gcounter.lab.experiment.Variant;
import gcounter.lab.program.Conditions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a series that runs the same program as its reference, because its node ignores what sets the two apart. A
 * choice that reaches the node and changes nothing is a control, and is not found. Stateless.
 */
final class IgnoredChoice {
    private IgnoredChoice() {}

    /** Returns a sentence without its full stop, if the first tests of a series and its reference show that. */
    static Optional<String> of(Series series, TestFigures test, Series reference, TestFigures referenceTest) {
        if (!series.variant().equals(reference.variant())) {
            return ofJvm(series.variant(), test.condition(Conditions.JAVA)).map(reason -> series.name() + " " + reason);
        }
        boolean areIgnored = !series.arguments().equals(reference.arguments())
                && used(series, test).equals(used(reference, referenceTest));
        String ignored = Stream.of(referenceTest, test).map(one -> one.condition(Conditions.IGNORED))
                .filter(words -> !words.isEmpty()).collect(Collectors.joining("' and '", "'", "'"));
        return areIgnored ? Optional.of(series.name() + " ignores " + ignored) : Optional.empty();
    }

    private static Optional<String> ofJvm(Variant variant, String java) {
        if (java.equals(Conditions.NO_JAVA) && !variant.flags().isEmpty()) {
            return Optional.of("runs no process named java, so " + variant.flags().getFirst() + " has no effect");
        }
        if (!java.isEmpty() && !variant.jdk().isEmpty() && !isOf(Path.of(variant.jdk()), Path.of(java))) {
            return Optional.of("runs " + java + ", so it ignores the JAVA_HOME of " + variant.flags().getFirst());
        }
        return Optional.empty();
    }

    private static boolean isOf(Path jdk, Path java) {
        try {
            return java.startsWith(jdk.toRealPath()) || java.equals(jdk.resolve("bin/java").toRealPath());
        } catch (IOException _) {
            return true; // a JDK that is gone can't be checked
        }
    }

    private static List<String> used(Series series, TestFigures test) {
        List<String> arguments = new ArrayList<>(series.arguments());
        List.of(test.condition(Conditions.IGNORED).split(" ")).forEach(arguments::remove);
        return arguments;
    }
}
