package gcounter.lab.experiment;

import gcounter.lab.stats.StoppingRule;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs an experiment: decides which variants are measured next, and when to stop.
 *
 * <p>Variants take turns, because the speed of a machine drifts. A variant drops out when all comparisons that it takes
 * part in are decided, which leaves the time to the others. Every group gets one round first. Then come the reserved
 * rounds, and three for every group, or six under the rule for many comparisons. Then the headline groups go on until
 * they are decided, and then the rest. Main thread.
 */
public final class Rounds {
    /** This many rounds give an interval, though a wide one. */
    private static final int FIRST_ROUNDS = 3;
    private static final int FIRST_PRIORITY = Integer.MAX_VALUE;
    private static final RoundOrder ORDER = new RoundOrder(1);

    private final int count;
    private final boolean addsRounds;
    private final StoppingRule rule;

    private record Round<V>(Group<V> group, int number, List<V> variants) {}

    private Rounds(int count, boolean addsRounds, StoppingRule rule) {
        this.count = count;
        this.addsRounds = addsRounds;
        this.rule = rule;
    }

    /** Plans a fixed number of rounds, however long they take. */
    public static Rounds exactly(int count) {
        return new Rounds(count, false, StoppingRule.within(Duration.ofNanos(Long.MAX_VALUE)));
    }

    /** Plans a number of rounds regardless of the budget, and more until the rule is met. */
    public static Rounds atLeast(int count, StoppingRule rule) {
        return new Rounds(count, true, rule);
    }

    /**
     * Starts the display of the progress.
     *
     * @param variants the number of variants in all groups together
     * @param elapsed  the part of the budget that is spent
     */
    public RunProgress progress(int variants, Supplier<Duration> elapsed) {
        OptionalInt total = addsRounds ? OptionalInt.empty() : OptionalInt.of(count * variants);
        return new RunProgress(total, rule.budget(), elapsed);
    }

    /**
     * Runs the rounds that the groups still lack.
     *
     * @param elapsed the part of the budget that is spent
     * @param console takes a line if the budget runs out
     */
    public <V> void run(List<? extends Group<V>> groups, Supplier<Duration> elapsed, Consumer<String> console)
            throws IOException, InterruptedException {
        Map<Group<V>, Duration> timePerVariant = new HashMap<>();
        for (List<Round<V>> due = due(groups); !due.isEmpty(); due = due(groups)) {
            for (Round<V> round : due) {
                Duration start = elapsed.get();
                int size = round.variants.size();
                Duration expected = timePerVariant.getOrDefault(round.group, Duration.ZERO).multipliedBy(size);
                boolean isPromised = addsRounds && round.number < count;
                if (!isPromised && start.plus(expected).compareTo(rule.budget()) > 0) {
                    console.accept("the time is over; --budget gives more"
                            + (expected.toSeconds() > 0 ? " (a round takes " + expected.toSeconds() + " s)" : ""));
                    return;
                }
                round.group.measure(round.variants, round.number);
                timePerVariant.put(round.group, elapsed.get().minus(start).dividedBy(size));
            }
        }
    }

    /** Returns the next round of each group that has the highest priority. */
    private <V> List<Round<V>> due(List<? extends Group<V>> groups) {
        List<Round<V>> open = groups.stream().map(this::<V>next).filter(round -> !round.variants.isEmpty()).toList();
        int highest = open.stream().mapToInt(this::priority).max().orElse(0);
        return open.stream().filter(round -> priority(round) == highest).toList();
    }

    private <V> int priority(Round<V> round) {
        if (round.number == 0) {
            return FIRST_PRIORITY;
        }
        if (round.variants.stream().anyMatch(each -> round.number < round.group.reservedRounds(each, rule))) {
            return FIRST_PRIORITY - round.number;
        }
        int forEveryGroup = rule.isForMany() ? StoppingRule.RELIABLE_ROUNDS : FIRST_ROUNDS;
        int lacking = Math.max(count, forEveryGroup) - round.number;
        if (lacking > 0) {
            return lacking;
        }
        return round.group.isHeadline() ? 0 : -1;
    }

    /** Picks the open variants with the fewest rounds. After an interruption, these complete the broken round. */
    private <V> Round<V> next(Group<V> group) {
        List<V> open = group.variants().stream().filter(each -> needsRound(group, each)).toList();
        int number = open.stream().mapToInt(group::rounds).min().orElse(0);
        return new Round<>(group, number,
                ORDER.of(open.stream().filter(each -> group.rounds(each) == number).toList(), number));
    }

    private <V> boolean needsRound(Group<V> group, V variant) {
        if (!addsRounds) {
            return group.rounds(variant) < count;
        }
        int least = Math.max(StoppingRule.RELIABLE_ROUNDS, group.reservedRounds(variant, rule));
        return group.rounds(variant) < Math.max(count, least) || group.compared().stream()
                .filter(other -> other.equals(variant) || group.reference(other).equals(variant))
                .anyMatch(other -> !group.isDecided(other, rule));
    }
}
