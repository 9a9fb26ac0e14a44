package gcounter.services.etcd;

import gcounter.node.safeguard.Safeguard;
import gcounter.services.shell.CommandText;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Decides where the counter's store is. For the client's thread, except where noted.
 *
 * <ol>
 * <li>A starting node takes the store that wins the {@link Vote}, once an operator has given it an id. No rule can tell
 *     a new etcd from an emptied one. The keys of a test are new, so any etcd will do for those.
 * <li>It never leaves that store by itself, because no rule can tell a restored store from an old copy. An operator
 *     sends it to another by writing a later generation of the id there. It goes once no member serves its own.
 * </ol>
 */
final class StoreChoice {
    private final StoreKey key;
    private final EtcdOptions options;
    private final BiConsumer<String, String> log;
    /** Later generations that our store has outlived. They are left over, and no stall may send the node there. */
    private final Set<Contents> outlived = new HashSet<>();
    private volatile Seen seen = new Seen(Contents.UNKNOWN, 0);
    private volatile long refusedMembers;
    private volatile boolean lacksCounter;

    /** Our store, and the newest revision that it has shown. A member that shows an older one later has lost data. */
    record Seen(Contents store, long revision) {}

    StoreChoice(StoreKey key, EtcdOptions options, BiConsumer<String, String> log) {
        this.key = key;
        this.options = options;
        this.log = log;
    }

    /** Any thread. */
    Contents ours() {
        return seen.store;
    }

    Seen seen() {
        return seen;
    }

    /** Returns how many members answer with something else. Any thread. */
    long refusedMembers() {
        return refusedMembers;
    }

    /** Returns whether a starting node has found no store id, and waits for one. Any thread. */
    boolean lacksCounter() {
        return lacksCounter && !ours().isKnown();
    }

    boolean isServedBy(Member member) {
        return member.serves(ours());
    }

    /** Takes the revision of a call. That of a probe must not count, or a clone that is ahead would oust our store. */
    void onRevision(Contents store, long revision) {
        if (store.equals(ours()) && revision > seen.revision) {
            seen = new Seen(store, revision);
        }
    }

    /** Returns the later generations that members serve, and that the node may go to. */
    List<Contents> successors(Collection<Member> members) {
        return members.stream().filter(Member::serves).map(Member::contents).filter(this::isSuccessor).toList();
    }

    private boolean isSuccessor(Contents contents) {
        return ours().hasId() && contents.succeeds(ours()) && !outlived.contains(contents);
    }

    /** Our store has answered a probe that was sent after these {@link #successors} were found. */
    void onOutlived(List<Contents> successors) {
        outlived.addAll(successors);
    }

    /**
     * Decides anew.
     *
     * @param members   in the order of the options
     * @param isWaiting whether a look-up or a probe that is in flight may still find the store
     */
    void update(Collection<Member> members, boolean isWaiting) {
        if (ours().hasId()) {
            successor(members).ifPresent(next -> move(next, members));
            reportRefusals(members);
        } else if (!ours().isKnown() && !isWaiting) {
            start(members);
        }
    }

    private void start(Collection<Member> members) {
        List<Member> serving = members.stream().filter(Member::serves).toList();
        Vote vote = new Vote(options.members(), members);
        @Safeguard("a node starts on the store of the majority")
        boolean needsVote = !options.erase();
        Optional<Member> elected = serving.stream()
                .filter(member -> !needsVote || vote.elects(member.contents())).findFirst();
        if (elected.isPresent() && (elected.get().contents().hasId() || options.erase())) {
            take(elected.get().contents(), members);
        } else if (elected.isPresent() && serving.stream().map(Member::contents).noneMatch(Contents::hasId)) {
            offerToFound(elected.get());
        } else {
            serving.forEach(this::reportMinority);
        }
    }

    private Optional<Contents> successor(Collection<Member> members) {
        if (members.stream().anyMatch(this::isServedBy)) {
            return Optional.empty();
        }
        return successors(members).stream().max(Comparator.comparingLong(Contents::generation));
    }

    private void move(Contents next, Collection<Member> members) {
        log.accept("etcd store " + next, "This node leaves " + ours() + ", and goes on with " + next + ".");
        take(next, members);
    }

    /** Expects the median of the members' revisions, so that a single clone decides nothing. */
    private void take(Contents store, Collection<Member> members) {
        List<Long> revisions = members.stream().filter(member -> member.serves(store)).map(Member::revision).sorted()
                .toList();
        seen = new Seen(store, revisions.get(revisions.size() / 2));
    }

    private void offerToFound(Member member) {
        lacksCounter = true;
        String password = options.user() == null ? "" : " export the user's password as ETCDCTL_PASSWORD, and";
        log.accept("etcd no counter", "This node waits, because it has found no counter under the prefix "
                + options.prefix() + " in etcd at " + member + ". Check whether --cluster or --store is mistyped. If "
                + "etcd has lost its data, restore it, and restart no other daemon. Only to start a new counter, or to "
                + "upgrade one of 1.3.0 or earlier," + password + " run: " + key.foundingCommand(member.etcdctl()));
    }

    private void reportMinority(Member member) {
        log.accept("etcd waiting " + member, "This node waits until more than half of --store serve one store id. etcd "
                + "at " + member + " holds " + member.contents() + ". If the others are gone for good, take them off "
                + "--store.");
    }

    private void reportRefusals(Collection<Member> members) {
        List<Member> refused = members.stream().filter(this::isRefused).toList();
        boolean isServed = members.stream().anyMatch(this::isServedBy);
        refusedMembers = refused.stream().map(Member::id).distinct().count();
        refused.forEach(member -> reportRefusal(member, isServed));
    }

    /** A probe from before this store was ours proves nothing, and a successor is not refused yet. */
    private boolean isRefused(Member member) {
        return member.serves() && member.wasProbedFor(ours()) && !isServedBy(member) && !isSuccessor(member.contents());
    }

    private void reportRefusal(Member member, boolean isServed) {
        Contents found = member.contents();
        String reason = found.equals(ours()) ? "it has shown an earlier state of " + found : "it holds " + found;
        log.accept("etcd refused " + member + isServed, "etcd at " + member + " is refused, because " + reason
                + ", and this node uses " + ours() + ". " + (isServed ? adviceBesideOurs(found) : offerToGoOn(member)));
    }

    private String adviceBesideOurs(Contents found) {
        return found.succeeds(ours())
                ? "To go on with that generation, stop the old store, and write a later one. Otherwise wipe the member."
                : "Wipe that member, and let it join its cluster again or take it off --store.";
    }

    private String offerToGoOn(Member member) {
        return "Leave this node running, because it may have totals that the member lacks. If the node's store is gone "
                + "for good, and the counter is to go on with this member's data, run: " + member.etcdctl() + " put "
                + key + " " + CommandText.quoted(ours().nextId(member.contents()));
    }
}
