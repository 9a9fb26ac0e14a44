package gcounter.maelstrom.check;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The set of values that a final read may return: the acknowledged sum plus any subset of the adds in doubt. It is
 * stored as ranges. Equal deltas are added together and small ones first, so small deltas merge into one range at once.
 *
 * <p>Each large delta can double the number of ranges. If there are too many, the smallest gaps are closed. A sum
 * outside the ranges is then still impossible, and {@link SubsetSums} decides on a sum inside them.
 */
final class AcceptableSums {
    private static final int WORK = 2_000_000;
    private static final int MOST = 1 << 14;

    private final long known;
    private final TreeMap<Long, Integer> uncertain;
    private final RangeSet<Long> ranges = TreeRangeSet.create();
    private final Map<Long, SubsetSums.Answer> answers = new HashMap<>();
    private boolean exact = true;

    /**
     * @param known     the sum of the acknowledged adds
     * @param uncertain the number of adds in doubt, by delta
     * @throws ArithmeticException when a sum leaves the range of a long
     */
    AcceptableSums(long known, Map<Long, Integer> uncertain) {
        this.known = known;
        this.uncertain = new TreeMap<>(uncertain);
        ranges.add(Range.closedOpen(known, Math.addExact(known, 1)));
        int steps = uncertain.values().stream().mapToInt(count -> Integer.SIZE - Integer.numberOfLeadingZeros(count))
                .sum();
        this.uncertain.forEach((amount, count) -> add(amount, count, Math.min(MOST, 2 + WORK / (1 + steps))));
    }

    /** Adds the amount in groups of 1, 2, 4, … and a rest, whose subsets cover each multiple up to {@code count}. */
    private void add(long amount, int count, int limit) {
        int rest = count;
        for (int times = 1; rest > 0; times *= 2) {
            int now = Math.min(times, rest);
            long shift = Math.multiplyExact(amount, now);
            for (Range<Long> range : List.copyOf(ranges.asRanges())) {
                ranges.add(Range.closedOpen(range.lowerEndpoint() + shift,
                        Math.addExact(range.upperEndpoint(), shift)));
            }
            if (count() > limit) {
                closeGaps(count() - limit / 2);
            }
            rest -= now;
        }
    }

    private void closeGaps(int smallest) {
        exact = false;
        ranges.complement().subRangeSet(ranges.span()).asRanges().stream()
                .sorted(Comparator.comparingLong(gap -> gap.upperEndpoint() - gap.lowerEndpoint()))
                .limit(smallest).toList().forEach(ranges::add);
    }

    SubsetSums.Answer contains(long sum) {
        if (!ranges.contains(sum)) {
            return SubsetSums.Answer.NO;
        }
        return exact ? SubsetSums.Answer.YES
                : answers.computeIfAbsent(sum, s -> new SubsetSums(amounts()).canMake(s - known));
    }

    private long[] amounts() {
        return uncertain.tailMap(0L, false).entrySet().stream().flatMapToLong(
                entry -> LongStream.generate(entry::getKey).limit(entry.getValue())).toArray();
    }

    /** Whether every number in the ranges is a possible sum. */
    boolean isExact() {
        return exact;
    }

    /** The sum of the acknowledged adds. */
    long lowest() {
        return known;
    }

    /** The sum of the acknowledged adds and all adds in doubt. */
    long highest() {
        return ranges.span().upperEndpoint() - 1;
    }

    /** How many ranges there are. */
    int count() {
        return ranges.asRanges().size();
    }

    /** The lowest ranges. */
    List<WorkloadResult.Sums> first(int most) {
        return ranges.asRanges().stream().limit(most)
                .map(range -> new WorkloadResult.Sums(range.lowerEndpoint(), range.upperEndpoint() - 1)).toList();
    }

    /** How many adds may or may not have happened. */
    int inDoubt() {
        return uncertain.values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * The probability that a wrong sum between the lowest and the highest is accepted. It assumes that all subsets have
     * different sums.
     */
    double chanceToHide() {
        double numbers = (double) ranges.span().upperEndpoint() - ranges.span().lowerEndpoint();
        return inDoubt() == 0 ? 0 : Math.min(1, Math.pow(2, inDoubt()) / numbers);
    }
}
