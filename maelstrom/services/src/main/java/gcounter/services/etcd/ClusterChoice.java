package gcounter.services.etcd;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Decides which cluster of etcd is ours, from the ids in the members' answers. A member has one vote, however many
 * addresses it has. For the client's thread, except for {@link #id}.
 *
 * <ul>
 * <li>At the start, a majority decides at once. Otherwise the cluster with the most votes, or the first of them, is
 * ours when all members have answered or failed. It must have more votes than there are members that refuse us.
 * <li>With less than half of the votes, that choice is provisional, and a majority overrides it. After a power cut, a
 * member that has lost its disk may be up first, because it needs no quorum.
 * <li>Another cluster also becomes ours when no member serves the old one, and it has the votes of more than half of
 * those that have ever answered. That is what a restore looks like.
 * </ul>
 */
final class ClusterChoice {
    private final BiConsumer<String, String> log;
    private volatile long id = Member.UNKNOWN_ID;
    private boolean isProvisional;
    /** The most members that have answered. It never falls, because a name may lose addresses in an outage. */
    private long mostVoters;

    /** @param log receives the kind and the text of each log line */
    ClusterChoice(BiConsumer<String, String> log) {
        this.log = log;
    }

    /** Returns {@link Member#UNKNOWN_ID} until a cluster is ours. Any thread. */
    long id() {
        return id;
    }

    boolean isMade() {
        return id != Member.UNKNOWN_ID;
    }

    boolean isProvisional() {
        return isProvisional;
    }

    boolean isForeign(long clusterId) {
        return clusterId != Member.UNKNOWN_ID && clusterId != id;
    }

    /**
     * Counts the votes.
     *
     * @param members  in the order of the options
     * @param unheard  the number of members that have never answered
     * @param areAllIn whether no probe and no look-up is in flight
     */
    void update(Collection<Member> members, long unheard, boolean areAllIn) {
        List<Member> known = members.stream().filter(Member::hasAnswered).toList();
        long voters = countAnswered(known);
        long everybody = voters + unheard;
        mostVoters = Math.max(mostVoters, voters);
        List<Long> votes = known.stream().filter(member -> member.health() == Member.Health.SERVES)
                .map(Member::identity).distinct().map(Member.Identity::cluster).toList();
        if (votes.isEmpty()) {
            return;
        }
        long winner = Collections.max(votes, Comparator.comparingInt(vote -> Collections.frequency(votes, vote)));
        long count = Collections.frequency(votes, winner);
        boolean hasMajority = 2 * count > Math.max(everybody, mostVoters);
        if (!isMade()) {
            long refusing = members.stream().filter(member -> member.health() == Member.Health.REFUSES).count();
            if (hasMajority || (areAllIn && count > refusing)) {
                choose(winner, count, everybody);
            }
        } else if (winner != id && isProvisional && hasMajority) {
            change(winner, "because most members belong to it");
        } else if (!votes.contains(id) && 2 * count > mostVoters) {
            change(winner, "as after a restore");
        }
        isProvisional &= 2L * Collections.frequency(votes, id) < everybody;
    }

    /** Returns how many members have answered at these addresses. */
    static long countAnswered(Collection<Member> members) {
        return members.stream().filter(Member::hasAnswered).map(Member::firstIdentity).distinct().count();
    }

    private void choose(long winner, long count, long everybody) {
        id = winner;
        isProvisional = 2 * count < everybody;
        if (isProvisional) {
            log.accept("etcd minority", "Only " + count + " of " + everybody + " members of etcd answer for the "
                    + "cluster " + Long.toHexString(id) + ". This node uses it, unless most members turn out to belong "
                    + "to another.");
        }
    }

    private void change(long winner, String reason) {
        log.accept("etcd cluster", "This node now uses etcd's cluster " + Long.toHexString(winner) + " in place of "
                + Long.toHexString(id) + ", " + reason + ".");
        id = winner;
    }
}
