package gcounter.daemon.store;

import com.google.protobuf.ByteString;
import gcounter.node.safeguard.Safeguard;
import gcounter.services.etcd.Contents;
import gcounter.services.etcd.EtcdCall;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.etcd.Member;
import gcounter.services.etcd.StorePolicy;
import gcounter.services.shell.CommandText;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Decides where the counter's store is, and lets no transaction run in another. For the client's thread.
 *
 * <ol>
 * <li>A starting node takes the store that wins the {@link Vote}, once an operator has given it an id. No rule can tell
 *     a new etcd from an emptied one.
 * <li>It never leaves that store by itself, because no rule can tell a restored store from an old copy. An operator
 *     sends it to another by writing a later generation of the id there. It goes once no member serves its own.
 * </ol>
 */
final class StoreChoice implements StorePolicy {
    private final ByteString key;
    private final EtcdOptions options;
    private final BiConsumer<String, String> log;
    /** Later generations that our store has outlived. They are left over, and no stall may send the node there. */
    private final Set<Contents> outlived = new HashSet<>();
    private volatile long refusedMembers;
    private volatile boolean lacksCounter;

    StoreChoice(EtcdOptions options, BiConsumer<String, String> log) {
        this.key = ByteString.copyFromUtf8(options.prefix() + "store-id");
        this.options = options;
        this.log = log;
    }

    /** Returns how many members answer with something else. Any thread. */
    long refusedMembers() {
        return refusedMembers;
    }

    /** Returns whether a starting node has found no store id, and waits for one. Any thread. */
    boolean lacksCounter() {
        return lacksCounter;
    }

    @Override
    public ByteString idKey() {
        return key;
    }

    /**
     * Makes the id a condition of a transaction, which then reads the id if it fails. An enclosing transaction would be
     * simpler, but etcd sends nested reads through its log, and does not hold nested puts against its quota.
     */
    @Override
    public TxnRequest guard(TxnRequest transaction, Contents ours) {
        TxnRequest.Builder guarded = transaction.toBuilder().addCompare(EtcdCall.holds(key, ours.id()));
        for (RequestOp.Builder otherwise : guarded.getFailureBuilderList()) {
            if (otherwise.hasRequestTxn()) {
                otherwise.setRequestTxn(guard(otherwise.getRequestTxn(), ours));
            }
        }
        return guarded.addFailure(EtcdCall.range(key)).build();
    }

    @Override
    public boolean wasStopped(TxnResponse answer, Contents ours) {
        boolean isOurs = ours.isKnown() && EtcdCall.lastRead(answer).getValue().equals(ours.id());
        return !answer.getSucceeded() && answer.getResponsesCount() > 0 && !isOurs;
    }

    /** If our store answers the probe, it has outlived the later generations that are known now. */
    @Override
    public Runnable beforeProbe(Contents ours, Collection<Member> members) {
        List<Contents> successors = successors(ours, members);
        return () -> outlived.addAll(successors);
    }

    /** Returns the later generations that members serve, and that the node may go to. */
    private List<Contents> successors(Contents ours, Collection<Member> members) {
        return members.stream().filter(Member::serves).map(Member::contents)
                .filter(found -> isSuccessor(found, ours)).toList();
    }

    private boolean isSuccessor(Contents found, Contents ours) {
        return ours.isKnown() && StoreName.of(found).succeeds(StoreName.of(ours)) && !outlived.contains(found);
    }

    @Override
    public Contents choose(Contents ours, Collection<Member> members, boolean isWaiting) {
        if (!ours.isKnown()) {
            return isWaiting ? ours : start(members);
        }
        Contents next = isServed(ours, members) ? ours : move(ours, members);
        reportRefusals(next, members);
        return next;
    }

    private static boolean isServed(Contents store, Collection<Member> members) {
        return members.stream().anyMatch(member -> member.serves(store));
    }

    private Contents start(Collection<Member> members) {
        List<Member> serving = members.stream().filter(Member::serves).toList();
        Vote vote = new Vote(options.members(), members);
        @Safeguard("a node starts on the store of the majority")
        Optional<Member> elected = serving.stream().filter(member -> vote.elects(member.contents())).findFirst();
        if (elected.isPresent() && elected.get().contents().hasId()) {
            lacksCounter = false;
            return elected.get().contents();
        }
        if (elected.isPresent() && serving.stream().map(Member::contents).noneMatch(Contents::hasId)) {
            offerToFound(elected.get());
        } else {
            serving.forEach(this::reportMinority);
        }
        return Contents.UNKNOWN;
    }

    /** Returns the latest successor, or our store if there is none. */
    private Contents move(Contents ours, Collection<Member> members) {
        Optional<Contents> latest = successors(ours, members).stream()
                .max(Comparator.comparingLong(found -> StoreName.of(found).generation()));
        latest.ifPresent(next ->
                log.accept("etcd store " + next, "This node leaves " + ours + ", and goes on with " + next + "."));
        return latest.orElse(ours);
    }

    private void offerToFound(Member member) {
        lacksCounter = true;
        String password = options.user() == null ? "" : " export the user's password as ETCDCTL_PASSWORD, and";
        log.accept("etcd no counter", "This node waits, because it has found no counter under the prefix "
                + options.prefix() + " in etcd at " + member + ". Check whether --cluster or --store is mistyped. If "
                + "etcd has lost its data, restore it, and restart no other daemon. Only to start a new counter, or to "
                + "upgrade one of 1.3.0 or earlier," + password + " run: " + foundingCommand(member));
    }

    /** It writes a random id unless there is one. It has no {@code "} or backslash, which the log would escape. */
    private String foundingCommand(Member member) {
        String name = key.toStringUtf8();
        String id = Long.toHexString(new SecureRandom().nextLong());
        return "{ echo 'version(`" + name + "`) = `0`'; echo; echo put " + name + " " + id + "; echo; echo; } | "
                + member.etcdctl() + " txn";
    }

    private void reportMinority(Member member) {
        log.accept("etcd waiting " + member, "This node waits until more than half of --store serve one store id. etcd "
                + "at " + member + " holds " + member.contents() + ". If the others are gone for good, take them off "
                + "--store.");
    }

    private void reportRefusals(Contents ours, Collection<Member> members) {
        List<Member> refused = members.stream().filter(member -> isRefused(member, ours)).toList();
        refusedMembers = refused.stream().map(Member::id).distinct().count();
        refused.forEach(member -> reportRefusal(member, ours, isServed(ours, members)));
    }

    /** A probe from before this store was ours proves nothing, and a successor is not refused yet. */
    private boolean isRefused(Member member, Contents ours) {
        boolean servesAnother = member.serves() && member.wasProbedFor(ours) && !member.serves(ours);
        return servesAnother && !isSuccessor(member.contents(), ours);
    }

    private void reportRefusal(Member member, Contents ours, boolean isServed) {
        Contents found = member.contents();
        String reason = found.equals(ours) ? "it has shown an earlier state of " + found : "it holds " + found;
        String advice = isServed ? adviceBeside(ours, found) : offerToGoOn(member, ours);
        log.accept("etcd refused " + member + isServed, "etcd at " + member + " is refused, because " + reason
                + ", and this node uses " + ours + ". " + advice);
    }

    private static String adviceBeside(Contents ours, Contents found) {
        return StoreName.of(found).succeeds(StoreName.of(ours))
                ? "To go on with that generation, stop the old store, and write a later one. Otherwise wipe the member."
                : "Wipe that member, and let it join its cluster again or take it off --store.";
    }

    private String offerToGoOn(Member member, Contents ours) {
        String id = StoreName.of(ours).nextId(StoreName.of(member.contents()));
        return "Leave this node running, because it may have totals that the member lacks. If the node's store is gone "
                + "for good, and the counter is to go on with this member's data, run: " + member.etcdctl() + " put "
                + key.toStringUtf8() + " " + CommandText.quoted(id);
    }
}
