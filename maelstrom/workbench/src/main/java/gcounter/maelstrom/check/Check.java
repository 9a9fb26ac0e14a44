package gcounter.maelstrom.check;

import gcounter.maelstrom.check.ReadCheck.Rule;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import gcounter.maelstrom.workload.UnsolicitedReply.Kind;
import java.util.List;
import java.util.Locale;

/**
 * The checks of reads and replies that Maelstrom does not have, each with its text in {@code --help}. One violation
 * makes a test invalid.
 */
public enum Check {
    READS_GOING_DOWN("A read is lower than one that its node answered before it began, restarts included. A low "
            + "read is excused, and counted separately, if seq-kv went back in time for its node, as "
            + "Maelstrom's does."),
    READS_BELOW_OWN_ADDS("A read is lower than the sum of adds that its node acknowledged before it began, restarts "
            + "included."),
    READS_ABOVE_ALL_ADDS("A read is higher than the sum of all adds requested before it ended."),
    STALE_READS("With --check-fresh: a read is lower than the sum of adds that all nodes acknowledged before it "
            + "began."),
    LATE_REPLIES("A reply came more than 5 s after its request. It is excused, and counted separately, if the node "
            + "was paused or the workbench stalled for a second."),
    SECOND_REPLIES("A request was answered twice."),
    UNKNOWN_REPLIES("A reply has no matching request or client.");

    private final String help;

    Check(String help) {
        this.help = help;
    }

    ViolationsResult run(History history, List<String> nodes, UnsolicitedReplies unsolicited, RewindExcuse excuse) {
        return switch (this) {
            case READS_GOING_DOWN -> new ReadCheck(Rule.MONOTONIC, history, nodes, excuse).check();
            case READS_BELOW_OWN_ADDS -> new ReadCheck(Rule.OWN_ADDS, history, nodes, excuse).check();
            case READS_ABOVE_ALL_ADDS -> new ReadCheck(Rule.ALL_ASKED, history, nodes, excuse).check();
            case STALE_READS -> new ReadCheck(Rule.ALL_ADDS, history, nodes, excuse).check();
            case LATE_REPLIES -> new ReplyCheck(history, nodes, unsolicited).check(Kind.LATE);
            case SECOND_REPLIES -> new ReplyCheck(history, nodes, unsolicited).check(Kind.SECOND);
            case UNKNOWN_REPLIES -> new ReplyCheck(history, nodes, unsolicited).check(Kind.UNKNOWN);
        };
    }

    boolean isIn(RuleSet rules) {
        return switch (rules) {
            case MAELSTROM -> false;
            case ALL -> this != STALE_READS;
            case ALL_AND_FRESH -> true;
        };
    }

    public String help() {
        return help;
    }

    /** The name in the results and in the help. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
