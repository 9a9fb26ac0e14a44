package gcounter.services.etcd;

import gcounter.services.etcd.Member.Health;
import io.etcd.jetcd.api.TxnRequest;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Decides where the counter's store is, from the {@link Contents} of etcd's members. The store id shows whose data a
 * member has. Etcd's cluster id can't show that, because a restore may change it and a wiped member may keep it. It
 * only tells two copies of the data apart. For the client's thread, except for {@link #ours}. Times are nanoseconds.
 */
final class StoreChoice {
    /** For so many timeouts, new connections look for a lost id, because a balancer may lead to a wiped member. */
    private static final int SEARCH_TIMEOUTS = 3;

    private final StoreKey key;
    private final long searchNanos;
    private final BiConsumer<Member, TxnRequest> probe;
    private final BiConsumer<String, String> log;
    /** What has answered beside our store. It is no restore of that store, which has served after it. */
    private final Set<Contents> refused = new HashSet<>();
    /** The members that have answered since our store was chosen. */
    private final Set<Member> heard = new HashSet<>();
    /** It never falls, because a name may lose addresses in an outage. */
    private int mostHeard;
    private long searchEndsAt;
    private volatile Contents ours = Contents.UNKNOWN;

    /** @param probe sends a member a probe, or a transaction that ends as one */
    StoreChoice(StoreKey key, EtcdOptions options, BiConsumer<Member, TxnRequest> probe,
            BiConsumer<String, String> log) {
        this.key = key;
        this.searchNanos = SEARCH_TIMEOUTS * options.timeout().toNanos();
        this.probe = probe;
        this.log = log;
    }

    Contents ours() {
        return ours;
    }

    boolean isOurs(Contents contents) {
        return contents.hasIdOf(ours) && contents.cluster() == ours.cluster();
    }

    /**
     * Decides anew.
     *
     * @param members   in the order of the options
     * @param areAllNew whether no name is being looked up; without a store, also whether no probe is in flight
     */
    void update(Collection<Member> members, boolean areAllNew, long now) {
        List<Member> serving = members.stream().filter(Member::serves).toList();
        // After a power cut, a wiped member may be up first, because it needs no quorum.
        if (ours.hasId() && serving.stream().anyMatch(this::bringsOlderData)) {
            log.accept("etcd older", "A member of etcd has come up with older data of this counter, so this node "
                    + "leaves " + describe(ours) + ". What was added there may be lost.");
            ours = Contents.UNKNOWN;
        }
        heard.retainAll(members);
        heard.addAll(serving);
        mostHeard = Math.max(mostHeard, heard.size());
        if (serving.isEmpty() || serving.stream().map(Member::contents).anyMatch(this::isOurs)) {
            searchEndsAt = now + searchNanos;
        } else if (ours.hasId()) {
            findAgain(serving, areAllNew && now - searchEndsAt >= 0);
        } else if (areAllNew) {
            // A wiped member asks for no password, so it must not win because the others refuse ours.
            long refusing = members.stream().filter(member -> member.health() == Health.REFUSES).count();
            Member best = best(serving);
            if (!best.contents().isEmpty() || serving.size() > refusing) {
                take(best, serving);
            }
        }
    }

    private boolean bringsOlderData(Member member) {
        return !heard.contains(member) && member.contents().since() < ours.since();
    }

    /** Looks for the store when no member serves it any more. */
    private void findAgain(List<Member> serving, boolean isSearchOver) {
        List<Member> fresh = serving.stream().filter(member -> !refused.contains(member.contents())).toList();
        List<Member> restored = fresh.stream().filter(member -> member.contents().hasIdOf(ours)).toList();
        List<Member> restoredWithoutId = fresh.stream()
                .filter(member -> member.contents().hasSlots() && !member.contents().hasId()).toList();
        if (!restored.isEmpty()) {
            take(best(restored), serving);
        } else if (isSearchOver && serving.size() >= mostHeard) {
            take(best(serving), serving);
        } else if (isSearchOver && !restoredWithoutId.isEmpty()) {
            take(best(restoredWithoutId), serving);
        } else if (isSearchOver) {
            log.accept("etcd waiting", "This node waits for the members of etcd that hold " + describe(ours) + ". If "
                    + "they are lost, and it is to go on with etcd at " + best(serving) + ", run there: etcdctl put "
                    + key + " " + ours.id().toStringUtf8());
        }
    }

    /** Prefers the oldest data, then its copy with the most writes, then the one at most addresses, then the first. */
    private static Member best(List<Member> members) {
        List<Contents> all = members.stream().map(Member::contents).toList();
        Contents best = Collections.min(members, Comparator.<Member>comparingLong(member -> member.contents().since())
                .thenComparingLong(member -> member.contents().isEmpty() ? 0 : -member.revision())
                .thenComparingInt(member -> -Collections.frequency(all, member.contents()))).contents();
        return members.get(all.indexOf(best));
    }

    /** Makes a member's contents ours. If they have no id, it writes one, and the next update takes them. */
    private void take(Member member, List<Member> serving) {
        Contents found = member.contents();
        if (!found.hasId()) {
            if (ours.hasId()) {
                log.accept("etcd id", "No member of etcd has the store id any more, as after a loss of its data or "
                        + "with an old snapshot. This node writes the id again, at " + member + ".");
            }
            probe.accept(member, key.create(ours.hasId() ? ours.id() : found.newId()));
            return;
        }
        if (ours.hasId()) {
            log.accept("etcd store", "This node now uses " + describe(found) + " in place of " + describe(ours)
                    + ", as after a restore.");
        }
        ours = found;
        heard.retainAll(serving);
        // Their answers may be from before the id was written.
        serving.stream().filter(other -> !isOurs(other.contents())).forEach(other -> probe.accept(other, key.probe()));
    }

    /** Refuses what a member has shown before our store answered again. */
    void refuse(Member member, Contents contents) {
        refused.add(contents);
        String advice = contents.hasIdOf(ours)
                ? "Two copies of the counter are running: stop and wipe the members of the one that is out of date."
                : "Check --store: a member that has lost its disk has to join its cluster again.";
        log.accept("etcd refused " + member, "etcd at " + member + " is refused, because it holds "
                + describe(contents) + ", and this node uses " + describe(ours) + ". " + advice);
    }

    private static String describe(Contents contents) {
        String store = contents.hasId() ? "the store " + contents.id().toStringUtf8() : "no store id";
        return store + " in etcd's cluster " + Long.toHexString(contents.cluster());
    }
}
