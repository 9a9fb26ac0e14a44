package gcounter.lab.experiment;

import gcounter.lab.comparison.Answer;
import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.document.Page;
import gcounter.services.flags.CommandText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All answers of an experiment, for the terminal, the report and scripts. Immutable.
 *
 * @param explanations empty unless the variants were profiled
 */
public record ExperimentResult(List<Answer> all, List<Explanation> explanations) {
    /** The description of the flag {@code --bisect}. */
    public static final String BISECT_HELP = "Exit as 'git bisect run' expects: 0 if no variant is slower than its "
            + "reference, 1 if one is, 125 if the experiment can't tell or a revision can't be built. Default: off";

    public List<String> sentences() {
        return all.stream().flatMap(answer -> answer.sentences().stream()).toList();
    }

    /** Returns the sentences, followed by the explanations. */
    public String text() {
        return Stream.concat(sentences().stream(), explanations.stream().map(why -> "\n" + why.text()))
                .map(lines -> lines + "\n").collect(Collectors.joining());
    }

    /** Adds the explanations to a report. */
    public void explainOn(Page page) {
        if (!explanations.isEmpty()) {
            page.section("Why");
            explanations.forEach(why -> why.addTo(page));
        }
    }

    /**
     * Returns a line with the command that explains the differences, if there are any.
     *
     * @param arguments those of the experiment, beginning with the name of the command
     */
    public Optional<String> profileHint(String launcher, List<String> arguments) {
        if (all.stream().noneMatch(Answer::showsDifference)) {
            return Optional.empty();
        }
        List<String> words = new ArrayList<>(arguments);
        words.remove("--again");
        words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), List.of("--profile", "cpu"));
        return Optional.of("To see why: " + launcher + " "
                + words.stream().map(CommandText::quoted).collect(Collectors.joining(" ")));
    }

    /** Returns the exit status that {@link #BISECT_HELP} describes. */
    public int bisectStatus() {
        return OverallVerdict.of(all.stream().map(Answer::decisive)).bisectStatus();
    }
}
