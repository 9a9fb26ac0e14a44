package gcounter.maelstrom.check;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Decides whether a subset of some amounts has a given sum. It uses Horowitz and Sahni's meet-in-the-middle algorithm:
 * list the sorted subset sums of each half, and search the two lists from opposite ends.
 *
 * <p>Only 40 amounts are searched exactly. Of any others, random subsets are tried. With so many amounts most sums have
 * a subset, and a few attempts find it. If they don't, the answer is unknown.
 */
final class SubsetSums {
    enum Answer { YES, NO, UNKNOWN }

    private static final int MOST_TRIED = 40;
    private static final int ATTEMPTS = 200;

    private final SplittableRandom random = new SplittableRandom(1);
    private final long total;
    /** The amounts of which random subsets are tried. */
    private final long[] others;
    /** The sorted subset sums of each half of the remaining amounts. */
    private final long[] left;
    private final long[] right;

    /** @param amounts non-negative numbers whose sum fits a long */
    SubsetSums(long[] amounts) {
        total = Arrays.stream(amounts).sum();
        long[] mixed = amounts.length > MOST_TRIED ? shuffled(amounts) : amounts;
        int tried = Math.min(mixed.length, MOST_TRIED);
        left = sums(Arrays.copyOfRange(mixed, 0, tried / 2));
        right = sums(Arrays.copyOfRange(mixed, tried / 2, tried));
        others = Arrays.copyOfRange(mixed, tried, mixed.length);
    }

    private long[] shuffled(long[] amounts) {
        long[] result = amounts.clone();
        for (int i = result.length - 1; i > 0; i--) {
            int other = random.nextInt(i + 1);
            long amount = result[i];
            result[i] = result[other];
            result[other] = amount;
        }
        return result;
    }

    Answer canMake(long sum) {
        if (others.length == 0) {
            return isMade(sum) ? Answer.YES : Answer.NO;
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (isMade(sum - guess((double) sum / total))) {
                return Answer.YES;
            }
        }
        return Answer.UNKNOWN;
    }

    /** The sum of a random subset that has about this fraction of {@link #others}. */
    private long guess(double part) {
        long guess = 0;
        for (long amount : others) {
            guess += random.nextDouble() < part ? amount : 0;
        }
        return guess;
    }

    private boolean isMade(long sum) {
        int i = 0;
        int j = right.length - 1;
        while (i < left.length && j >= 0) {
            long both = left[i] + right[j];
            if (both == sum) {
                return true;
            } else if (both < sum) {
                i++;
            } else {
                j--;
            }
        }
        return false;
    }

    /** All subset sums, sorted. Each amount merges the list with a shifted copy of itself. */
    private static long[] sums(long[] amounts) {
        long[] sums = {0};
        for (long amount : amounts) {
            long[] more = new long[sums.length * 2];
            int here = 0;
            int there = 0;
            for (int i = 0; i < more.length; i++) {
                boolean stay = here < sums.length && sums[here] <= sums[there] + amount;
                more[i] = stay ? sums[here++] : sums[there++] + amount;
            }
            sums = more;
        }
        return sums;
    }
}
