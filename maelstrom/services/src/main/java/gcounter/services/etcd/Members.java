package gcounter.services.etcd;

import gcounter.services.etcd.Member.Health;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Answers one question for the client: which address is healthy, and is it ours? For the client's thread, except for
 * {@link #clusterId}.
 *
 * <p><b>Healthy.</b> Calls go to one member, the first in the list that serves. It keeps its turn until it fails, or
 * until a probe takes much longer there than at another. All members are probed, and their names looked up, at the
 * start and while the current one is slow or fails. So a healthy etcd gets no further calls.
 *
 * <p><b>Ours.</b> Each answer names its cluster. At the start, calls wait until most members agree on one, or until all
 * have answered or failed; then the cluster with the most members is ours, or the first in the list. A member of
 * another cluster gets no calls, and its answers count as failures. Another cluster becomes ours when no member serves
 * the old one, and most of those that have ever answered serve the new one. That is what a restore looks like.
 *
 * <p>gRPC's policies can't replace this class, because they see only connections. If a member is connected but silent
 * or without a leader, {@code pick_first} stays with it. {@code round_robin}, which etcd's own client uses, keeps
 * giving it a share of the calls. Neither looks at the cluster.
 */
final class Members {
    // Both are fractions of the shortest deadline.
    private static final double SLOW = 0.1;
    private static final double PROBE_PAUSE = 0.5;
    /** A member loses its turn to one that is this many times as fast, and faster by what is {@link #SLOW}. */
    private static final int FASTER = 2;

    private final EtcdOptions options;
    private final EtcdNetwork network;
    private final LongSupplier clock;
    private final BiConsumer<String, String> log;
    private final long slowNanos;
    private final Map<URI, List<InetAddress>> addresses = new HashMap<>();
    private final Set<URI> resolving = new HashSet<>();
    private final Queue<Request> waiting = new ArrayDeque<>();
    /** In the order of the options. */
    private Map<InetSocketAddress, Member> all = new LinkedHashMap<>();
    /** Null if no member may be asked. */
    private Member current;
    /** The reason that a call gets while there is no member. */
    private EtcdResult<?> lastFailure = new EtcdResult<>("etcd", null, Status.UNAVAILABLE, false);
    private long nextProbesAt;
    private boolean isClosed;
    private volatile long clusterId = Member.NO_CLUSTER;

    private record Request(Consumer<Member> use, Consumer<EtcdResult<?>> otherwise) {}

    /**
     * @param clock nanoseconds
     * @param log   receives the kind and the text of each log line
     */
    Members(EtcdOptions options, EtcdNetwork network, LongSupplier clock, BiConsumer<String, String> log) {
        this.options = options;
        this.network = network;
        this.clock = clock;
        this.log = log;
        slowNanos = (long) (SLOW * options.timeout().toNanos());
        nextProbesAt = clock.getAsLong();
    }

    /** Returns the id of our cluster, or {@link Member#NO_CLUSTER}. Any thread. */
    long clusterId() {
        return clusterId;
    }

    /**
     * Picks the member for a call.
     *
     * @param otherwise receives the reason if there is none, after this method has returned
     */
    void pick(Consumer<Member> use, Consumer<EtcdResult<?>> otherwise) {
        probeIfNeeded();
        choose();
        waiting.add(new Request(use, otherwise));
        serveWaiting();
    }

    /** Learns from the result of a call. Returns it, or a failure in its place if it is from another cluster. */
    <A> EtcdResult<A> onResult(Member member, EtcdResult<A> result) {
        elect();
        boolean isForeign = result.answer() != null && isForeign(result.clusterId());
        EtcdResult<A> checked = isForeign ? refuse(member) : result;
        if (result.answer() == null) {
            report(result);
        }
        if (checked.answer() == null) {
            probeIfNeeded();
            choose();
        }
        return checked;
    }

    /** Returns whether a call that has failed at a member would now go to a better one. */
    boolean hasBetterThan(Member failed) {
        return current != null && !current.equals(failed) && current.health() == Health.SERVES;
    }

    private void report(EtcdResult<?> failure) {
        lastFailure = failure;
        log.accept("etcd " + failure.member() + failure.text(), failure.sentence());
    }

    private <A> EtcdResult<A> refuse(Member foreign) {
        log.accept("etcd cluster " + foreign, "etcd at " + foreign + " is refused, because it belongs to the cluster "
                + Long.toHexString(foreign.clusterId()) + ", and this node uses " + Long.toHexString(clusterId)
                + ". Check --store. A member that has lost its disk has to join its cluster again.");
        EtcdResult<A> failure = new EtcdResult<>(foreign.toString(), null,
                Status.FAILED_PRECONDITION.withDescription(EtcdError.OTHER_CLUSTER), true);
        lastFailure = failure;
        return failure;
    }

    private boolean isForeign(long id) {
        return id != Member.NO_CLUSTER && id != clusterId;
    }

    private boolean isProbing() {
        return !resolving.isEmpty() || all.values().stream().anyMatch(Member::isProbing);
    }

    /** Until a cluster is ours, all members are probed together, and calls wait for the results. */
    private boolean isElecting() {
        return clusterId == Member.NO_CLUSTER && isProbing();
    }

    private void probeIfNeeded() {
        long now = clock.getAsLong();
        boolean isNeeded = current == null || current.isInTrouble(slowNanos);
        boolean isDue = now - nextProbesAt >= 0 || (current == null && clusterId == Member.NO_CLUSTER);
        if (!isNeeded || !isDue || isClosed || isElecting()) {
            return;
        }
        nextProbesAt = now + (long) (PROBE_PAUSE * options.timeout().toNanos());
        for (URI name : options.members()) {
            if (resolving.add(name)) {
                network.resolve(name, found -> onResolved(name, found));
            }
        }
        all.values().stream().filter(member -> !member.isProbing()).forEach(this::probe);
    }

    /** A name that can't be looked up keeps the addresses that it had. */
    private void onResolved(URI name, List<InetAddress> found) {
        resolving.remove(name);
        if (isClosed) {
            return;
        }
        if (!found.isEmpty()) {
            addresses.put(name, found);
            updateMembers();
        } else if (!addresses.containsKey(name)) {
            report(new EtcdResult<>(EtcdOptions.label(name), null,
                    Status.UNAVAILABLE.withDescription("there is no host of that name"), false));
        }
        onNews();
    }

    /** An address is one member, however many names it has. */
    private void updateMembers() {
        Map<InetSocketAddress, Member> gone = all;
        all = new LinkedHashMap<>();
        for (URI name : options.members()) {
            for (InetAddress address : addresses.getOrDefault(name, List.of())) {
                all.computeIfAbsent(new InetSocketAddress(address, EtcdOptions.address(name).getPort()),
                        key -> gone.containsKey(key) ? gone.remove(key) : open(name, address));
            }
        }
        gone.values().forEach(Member::close);
    }

    private Member open(URI name, InetAddress address) {
        Member member = new Member(EtcdOptions.label(name, address), network.link(name, address), options, clock);
        probe(member);
        return member;
    }

    private void probe(Member member) {
        Health before = member.health();
        member.probe(result -> {
            if (member.health() == Health.FAILS && before != Health.FAILS && all.containsValue(member)) {
                report(result);
            } else if (member.health() == Health.FAILS) {
                lastFailure = result; // the log has it already
            } else if (before == Health.UNKNOWN) {
                current = null; // it may come before the one that was faster to connect
            }
            onNews();
            if (result.answer() != null && clusterId != Member.NO_CLUSTER && isForeign(result.clusterId())) {
                refuse(member);
            }
        });
    }

    private void onNews() {
        elect();
        choose();
        serveWaiting();
    }

    /** Decides which cluster is ours, at the start and after a restore. */
    private void elect() {
        List<Long> votes = all.values().stream().filter(member -> member.health() == Health.SERVES)
                .map(Member::clusterId).filter(id -> id != Member.NO_CLUSTER).toList();
        if (votes.isEmpty() || votes.contains(clusterId)) {
            return;
        }
        long winner = Collections.max(votes, Comparator.comparingInt(id -> Collections.frequency(votes, id)));
        int count = Collections.frequency(votes, winner);
        if (clusterId == Member.NO_CLUSTER) {
            long unresolved = resolving.stream().filter(name -> !addresses.containsKey(name)).count();
            if (2L * count > all.size() + unresolved || !isProbing()) {
                clusterId = winner;
                all.values().stream().filter(member -> isForeign(member.clusterId())).forEach(this::refuse);
            }
        } else if (2L * count > all.values().stream().filter(Member::hasAnswered).count()) {
            log.accept("etcd cluster", "Etcd is now the cluster " + Long.toHexString(winner) + " and no longer "
                    + Long.toHexString(clusterId) + ", as after a restore. This node goes on with it.");
            clusterId = winner;
        }
    }

    /** If all fail, calls still go to one of our cluster, because it may be back before a probe shows that. */
    private void choose() {
        List<Member> ours = all.values().stream().filter(member -> !isForeign(member.clusterId()))
                .filter(member -> clusterId != Member.NO_CLUSTER || member.health().compareTo(Health.REFUSES) <= 0)
                .toList();
        Health best = ours.stream().map(Member::health).min(Comparator.naturalOrder()).orElse(Health.FAILS);
        List<Member> healthiest = ours.stream().filter(member -> member.health() == best).toList();
        OptionalLong fastest = healthiest.stream().map(Member::delay).flatMapToLong(OptionalLong::stream).min();
        List<Member> fit = healthiest.stream()
                .filter(member -> fastest.isEmpty() || member.leastDelay() <= FASTER * fastest.getAsLong() + slowNanos)
                .toList();
        if (current == null || !fit.contains(current)) {
            if (healthiest.contains(current)) {
                log.accept("etcd slow", "etcd at " + current + " is slow, so this node uses " + fit.get(0) + ".");
            }
            current = fit.isEmpty() ? null : fit.get(0);
        }
    }

    private void serveWaiting() {
        while (!isElecting() && !waiting.isEmpty()) {
            Request request = waiting.remove();
            if (current != null) {
                request.use.accept(current);
            } else {
                EtcdResult<?> reason = lastFailure;
                network.later(() -> request.otherwise.accept(reason));
            }
        }
    }

    /** Calls in flight fail. */
    void close() {
        isClosed = true;
        all.values().forEach(Member::close);
    }
}
