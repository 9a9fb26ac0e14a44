package gcounter.maelstrom.check;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The result of {@link WorkloadCheck}. If the sum of the adds leaves the range of 64 bits, the components that describe
 * final reads and sums are null.
 *
 * @param agreement       a sentence on the final reads if they are right; it is not stored
 * @param finalReads      the values of the final reads that succeeded
 * @param acceptable      the first hundred ranges of sums that a final read may have
 * @param acceptableSpan  the lowest and the highest of these sums; null in results of older releases
 * @param acceptableCount the number of ranges
 * @param acceptableExact whether every value in the ranges is a possible sum
 * @param errors          the final reads that can't be a sum of the adds
 * @param addsInDoubt     the number of adds that may or may not count
 * @param chanceToHide    the probability that a wrong sum within the span passes
 * @param checks          the result of each {@link Check} that ran. The file has a key for each, such as
 *                        {@code late-replies}, in place of this key
 */
public record WorkloadResult(
        Verdict valid,
        String reason,
        @JsonIgnore String agreement,
        List<Long> finalReads,
        List<Sums> acceptable,
        Sums acceptableSpan,
        Long acceptableCount,
        Boolean acceptableExact,
        List<WrongFinalRead> errors,
        Integer addsInDoubt,
        Double chanceToHide,
        @JsonAnyGetter @JsonAnySetter Map<String, ViolationsResult> checks) implements CheckResult {

    public WorkloadResult {
        errors = Objects.requireNonNullElse(errors, List.of());
        checks = Objects.requireNonNullElse(checks, Map.of());
    }

    /** An inclusive range of sums. It is stored as a pair. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    public record Sums(long low, long high) {
    }

    /** A final read, with its number in the history. */
    public record WrongFinalRead(String node, String client, long value, int operation) {
    }

    /** The result if nothing can be said about the sums. */
    static WorkloadResult unknown(String reason) {
        return new WorkloadResult(Verdict.UNKNOWN, reason, null, null, null, null, null, null, null, null, null, null);
    }

    /** Adds the results of further checks. A wrong final read decides the verdict, or else the first violation. */
    WorkloadResult with(Map<String, ViolationsResult> further) {
        CheckResult worst = firstBroken(further).map(check -> orWorse(further.get(check.toString()))).orElse(this);
        return new WorkloadResult(worst.valid(), worst.reason(), agreement, finalReads, acceptable, acceptableSpan,
                acceptableCount, acceptableExact, errors, addsInDoubt, chanceToHide, further);
    }

    /** The check with the earliest violation. */
    public Optional<Check> firstBroken() {
        return firstBroken(checks);
    }

    private static Optional<Check> firstBroken(Map<String, ViolationsResult> checks) {
        Function<Check, Long> firstTime = check -> violationsOf(check, checks).getFirst().time();
        return Stream.of(Check.values()).filter(check -> !violationsOf(check, checks).isEmpty())
                .min(Comparator.comparing(firstTime, Comparator.nullsLast(Comparator.naturalOrder())));
    }

    /** The earliest violation of any check. */
    public Optional<Violation> firstViolation() {
        return firstBroken().map(check -> violationsOf(check).getFirst());
    }

    /** The described violations of a check, in the order of time. Empty if it did not run. */
    public List<Violation> violationsOf(Check check) {
        return violationsOf(check, checks);
    }

    private static List<Violation> violationsOf(Check check, Map<String, ViolationsResult> checks) {
        ViolationsResult result = checks.get(check.toString());
        return result == null ? List.of() : result.violations();
    }

    /** The number of violations by reads that a rewind of seq-kv excused. */
    public long excusedReads() {
        return checks.values().stream().filter(check -> check.reads() != null && check.excusedCount() != null)
                .mapToLong(ViolationsResult::excusedCount).sum();
    }

    /** The described violations of all checks. In a test that has just run, they are in the order of the checks. */
    public Stream<Violation> violations() {
        return checks.values().stream().flatMap(check -> check.violations().stream());
    }
}
