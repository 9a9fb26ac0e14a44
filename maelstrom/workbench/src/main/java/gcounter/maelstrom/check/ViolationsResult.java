package gcounter.maelstrom.check;

import java.util.List;

/**
 * The result of one {@link Check}.
 *
 * @param reads          the number of reads that it checked; null for a check of replies
 * @param excusedCount   the number of late replies or low reads that were excused; null for the other checks
 * @param violationCount the number of violations, without the excused ones
 * @param violations     the first five of them
 */
public record ViolationsResult(Verdict valid, String reason, Long reads, Long excusedCount, long violationCount,
                               List<Violation> violations) implements CheckResult {
}
