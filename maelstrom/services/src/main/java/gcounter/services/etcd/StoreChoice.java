package gcounter.services.etcd;

import com.google.protobuf.ByteString;
import gcounter.services.etcd.Member.Health;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Decides where the counter's store is, from the {@link Contents} of etcd's members. The store id shows whose data a
 * member has. Etcd's cluster id can't show that, because a restore may change it and a wiped member may keep it. It
 * only tells two copies of the data apart. For the client's thread, except for {@link #ours} and
 * {@link #refusedMembers}. Times are nanoseconds.
 *
 * <p>Every transaction compares the id. If no member has one, a starting daemon creates it, preferably at a member that
 * has the counter's totals. The daemon's {@code doc/cluster.md} has the rules that operators need.
 */
final class StoreChoice {
    /** For so many timeouts, new connections look for a lost id, because a balancer may lead to a wiped member. */
    private static final int SEARCH_TIMEOUTS = 3;
    /**
     * Our store is left only after so many timeouts of silence. No rule can tell a restored store from an old copy,
     * but a restore takes longer than most stalls.
     */
    private static final int SILENT_TIMEOUTS = 10;

    private final StoreKey key;
    private final long searchNanos;
    private final long silentNanos;
    private final BiConsumer<Member, ByteString> writeId;
    private final BiConsumer<String, String> log;
    /** What has answered beside our store. It stays, because a copy that is down may return out of date. */
    private final Set<Contents> ruledOut = new HashSet<>();
    /** The most members that have held our store. It does not fall, because a name may lose addresses in an outage. */
    private long mostHolders;
    private long searchEndsAt;
    /** The last moment at which no member served our store. */
    private long missedAt;
    private boolean wasServed;
    /** When our store was first missed. Its last answer won't do, because an idle node seldom asks. */
    private long silentSince;
    private volatile Contents ours = Contents.UNKNOWN;
    private volatile long refusedMembers;

    /** @param writeId gives a member an id, unless it has one; an {@link #update} follows */
    StoreChoice(StoreKey key, EtcdOptions options, BiConsumer<Member, ByteString> writeId,
            BiConsumer<String, String> log) {
        this.key = key;
        this.searchNanos = SEARCH_TIMEOUTS * options.timeout().toNanos();
        this.silentNanos = SILENT_TIMEOUTS * options.timeout().toNanos();
        this.writeId = writeId;
        this.log = log;
    }

    Contents ours() {
        return ours;
    }

    /** Returns how many members answer with contents that are ruled out. */
    long refusedMembers() {
        return refusedMembers;
    }

    boolean isOurs(Contents contents) {
        return contents.hasIdOf(ours) && contents.cluster() == ours.cluster();
    }

    boolean isServedBy(Member member) {
        return member.serves() && isOurs(member.contents());
    }

    /**
     * Decides anew.
     *
     * @param members   in the order of the options
     * @param isWaiting whether a look-up or a probe that is in flight may still find the store
     */
    void update(Collection<Member> members, boolean isWaiting, long now) {
        List<Member> serving = members.stream().filter(Member::serves).toList();
        refusedMembers = count(serving, contents -> ruledOut.contains(contents) && !isOurs(contents));
        long holders = count(members, this::isOurs);
        mostHolders = Math.max(mostHolders, holders);
        boolean isServed = serving.stream().anyMatch(this::isServedBy);
        if (wasServed) {
            silentSince = now;
        }
        wasServed = isServed;
        if (!isServed) {
            missedAt = now;
        }
        if (isServed || serving.isEmpty()) {
            searchEndsAt = now + searchNanos;
        }
        if (serving.isEmpty()) {
            return;
        }
        Member best = best(serving);
        Contents found = best.contents();
        if (!ours.hasId()) {
            // A wiped member asks for no password, so it must not win because the others refuse ours.
            long refusing = members.stream().filter(member -> member.health() == Health.REFUSES).count();
            if (!isWaiting && (!found.isEmpty() || serving.size() > refusing)) {
                take(best, found.newId());
            }
        } else if (isRealStore(found, serving)) {
            take(best, found.newId());
        } else if (!isServed && now - silentSince >= silentNanos) {
            findAgain(serving, holders > 0, !isWaiting && now - searchEndsAt >= 0);
        }
    }

    /**
     * Returns whether this node has begun at a wiped member, and these contents are the store that it has missed. After
     * a power cut such a member may be up first, because it needs no quorum.
     */
    private boolean isRealStore(Contents found, List<Member> serving) {
        boolean wasEmpty = found.isEmpty() || ruledOut.contains(Contents.empty(found.cluster()));
        return !wasEmpty && !found.isCopyOf(ours) && countCopies(found, serving) > mostHolders;
    }

    /** @param isHolderSilent whether a member that had our store at its last answer may come back */
    private void findAgain(List<Member> serving, boolean isHolderSilent, boolean isSearchOver) {
        List<Member> possible = serving.stream().filter(member -> !ruledOut.contains(member.contents())).toList();
        List<Member> restored = possible.stream().filter(member -> member.contents().isCopyOf(ours)).toList();
        if (!restored.isEmpty() && (isSearchOver || best(restored).contents().hasId())) {
            take(best(restored), ours.id());
        } else if (isSearchOver && !isHolderSilent && possible.size() >= mostHolders) {
            take(best(possible), ours.id());
        } else if (isSearchOver) {
            offerToGoOn(best(serving));
        }
    }

    private void offerToGoOn(Member member) {
        String warning = !ruledOut.contains(member.contents()) ? "" : "What etcd at " + member + " holds was refused "
                + "before, and may be out of date. Unless it is the one you want, change --endpoints in the command. ";
        log.accept("etcd waiting", "This node waits for the members of etcd that hold " + ours + ". " + warning
                + "If its members are lost, this command lets the node go on with others: " + member.etcdctl()
                + " put " + key + " " + ours.id().toStringUtf8());
    }

    /** Prefers data to none, then the store that most members have, then a copy with its id, then the first member. */
    private static Member best(List<Member> members) {
        return Collections.min(members, Comparator.comparing(Member::contents, Comparator.comparing(Contents::isEmpty)
                .thenComparingLong(contents -> -countCopies(contents, members))
                .thenComparing(contents -> !contents.hasId())));
    }

    private static long countCopies(Contents store, List<Member> members) {
        return count(members, contents -> contents.isCopyOf(store));
    }

    /** A member counts once, however many addresses it has. */
    private static long count(Collection<Member> members, Predicate<Contents> holds) {
        return members.stream().filter(member -> holds.test(member.contents())).map(Member::id).distinct().count();
    }

    /** Makes a member's contents ours. If they have no id, it writes this one, and the next update takes them. */
    private void take(Member member, ByteString id) {
        Contents found = member.contents();
        if (ours.hasId()) {
            log.accept("etcd store " + found, "This node leaves " + ours + ", and goes on with etcd at "
                    + member + ", which holds " + found + ".");
        }
        if (!found.hasId()) {
            writeId.accept(member, id);
            return;
        }
        ours = found;
        mostHolders = 1;
        wasServed = true;
    }

    /** Returns whether a member has shown something else while our store seemed to serve. */
    boolean isStranger(Member member) {
        return member.serves() && !isOurs(member.contents()) && member.wasProbedAfter(missedAt);
    }

    /** Rules out what {@linkplain #isStranger strangers} have shown, now that our store has answered after them. */
    void ruleOut(Map<Member, Contents> strangers) {
        ruledOut.addAll(strangers.values());
        strangers.forEach(this::report);
    }

    private void report(Member member, Contents contents) {
        String advice = contents.isCopyOf(ours)
                ? "Two copies of the counter may be running: stop and wipe the members of the one that is out of date."
                : "Check --store: a member that has lost its disk has to join its cluster again.";
        log.accept("etcd refused " + member, "etcd at " + member + " is refused, because it holds " + contents
                + ", and this node uses " + ours + ". " + advice);
    }
}
