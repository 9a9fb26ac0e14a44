package gcounter.bench.cli;

import com.google.common.primitives.Doubles;
import gcounter.lab.comparison.QualityGate;
import gcounter.services.flags.OptionRules;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags that decide what is judged, what counts as slower, and how much of it a terminal shows. Main thread. */
final class GateFlags {
    private static final double USUAL_PERCENT = 5;

    @Option(names = "--threshold", paramLabel = "PERCENT", converter = Percent.class,
            description = "By how many percent the time for an operation may grow, also where JMH wrote a rate: 100"
                + " allows half the rate. Default: 5 in compare and with --fail-on, otherwise none")
    private Double threshold;

    @Option(names = "--fail-on", paramLabel = "FIGURE", split = ",",
            description = "Further figures that must not get worse: alloc (bytes per operation), parts (those of a"
                + " @Group), or a figure's name. Default: none")
    private List<String> failOn = List.of();

    @Option(names = "--less-is-better", paramLabel = "FIGURE", split = ",", hideParamSyntax = true,
            description = "Figures that should fall, such as a rate of failures. Default: all but rates")
    private List<String> lessIsBetter = List.of();

    @Option(names = "--more-is-better", paramLabel = "FIGURE", split = ",", hideParamSyntax = true,
            description = "Figures that should grow, such as a count of hits. Default: rates")
    private List<String> moreIsBetter = List.of();

    @Option(names = "--exclude", paramLabel = "REGEX", split = ",", hideParamSyntax = true, converter = Regex.class,
            description = "Leave out benchmarks, as JMH's -e does, or a parameter's value: 'Map.put impl=frozen'."
                + " Default: none")
    private List<Pattern> excluded = List.of();

    @Option(names = "--all", description = "List every comparison, and not only the largest differences.")
    private boolean listsAll;

    /** Parses a percentage, with or without its sign. */
    static final class Percent implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            Double percent = Doubles.tryParse(text.strip().replaceFirst("\\h*%$", ""));
            if (percent == null || !Double.isFinite(percent)) {
                throw new TypeConversionException("'" + text + "' is not a percentage such as 5 or 2.5%");
            }
            return percent;
        }
    }

    /** Compiles a pattern. */
    static final class Regex implements ITypeConverter<Pattern> {
        @Override
        public Pattern convert(String text) {
            if (text.isBlank()) {
                throw new TypeConversionException("an empty pattern would leave out everything");
            }
            try {
                return Pattern.compile(text.strip());
            } catch (PatternSyntaxException e) {
                throw new TypeConversionException(explain(e));
            }
        }

        static String explain(PatternSyntaxException mistake) {
            return "'" + mistake.getPattern() + "' is not a regular expression: " + mistake.getDescription()
                    + ". A part of a name is enough";
        }
    }

    List<Pattern> excluded() {
        return excluded;
    }

    /** Returns whether the user wants the verdict as an exit status. */
    boolean isGate() {
        return threshold != null || !failOn.isEmpty();
    }

    boolean listsAll() {
        return listsAll;
    }

    /** Takes the flags of an earlier command in place of missing ones. */
    void inherit(GateFlags earlier) {
        if (!isGate()) {
            threshold = earlier.threshold;
            failOn = earlier.failOn;
        }
        if (lessIsBetter.isEmpty() && moreIsBetter.isEmpty()) {
            lessIsBetter = earlier.lessIsBetter;
            moreIsBetter = earlier.moreIsBetter;
        }
        if (excluded.isEmpty()) {
            excluded = earlier.excluded;
        }
    }

    /** Returns a gate that has a threshold only if a flag asks for one. */
    QualityGate gate() {
        return isGate() ? gateWithThreshold() : new QualityGate(OptionalDouble.empty(), failOn, directions());
    }

    QualityGate gateWithThreshold() {
        double percent = Objects.requireNonNullElse(threshold, USUAL_PERCENT);
        OptionRules.require(percent >= 0, "--threshold must be 0 or more, not " + percent);
        return new QualityGate(OptionalDouble.of(percent), failOn, directions());
    }

    private Map<String, Boolean> directions() {
        Map<String, Boolean> directions = new LinkedHashMap<>();
        lessIsBetter.forEach(figure -> directions.put(figure, false));
        for (String figure : moreIsBetter) {
            OptionRules.require(!lessIsBetter.contains(figure),
                    "--less-is-better and --more-is-better both name " + figure + "; leave one out");
            directions.put(figure, true);
        }
        return directions;
    }
}
