package gcounter.services.etcd;

import gcounter.services.etcd.Member.Health;
import io.grpc.Status;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * <p><b>Ours.</b> Each answer names its cluster, and {@link ClusterChoice} decides among them. Until it has, calls
 * wait for the probes. A member of another cluster gets no calls, and its answers count as failures.
 *
 * <p>gRPC's policies can't replace this class, because they see only connections. If a member is connected but silent
 * or without a leader, {@code pick_first} stays with it. {@code round_robin}, which etcd's own client uses, keeps
 * giving it a share of the calls. Neither looks at the cluster.
 */
final class Members {
    /** A call is slow after this share of {@link EtcdOptions#timeout}: in the daemon, after 0.1 s. */
    private static final double SLOW = 0.1;
    /** The least time from one round of probes to the next, as such a share too. */
    private static final double PROBE_PAUSE = 0.5;
    /** A member loses its turn if a probe takes so many times as long as at the fastest, and 0.1 s more. */
    private static final int FASTER = 2;

    private final EtcdOptions options;
    private final EtcdNetwork network;
    private final LongSupplier clock;
    private final BiConsumer<String, String> log;
    private final ClusterChoice cluster;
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
        cluster = new ClusterChoice(log);
        slowNanos = (long) (SLOW * options.timeout().toNanos());
        nextProbesAt = clock.getAsLong();
    }

    /** Returns the id of our cluster, or {@link Member#UNKNOWN_ID}. Any thread. */
    long clusterId() {
        return cluster.id();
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
        if (result.clusterId() != cluster.id()) {
            elect();
        }
        EtcdResult<A> checked = cluster.isForeign(result.clusterId()) ? refuse(member) : result;
        if (result.answer() == null) {
            report(result);
        }
        if (checked.answer() == null) {
            probeIfNeeded();
            choose();
        }
        return checked;
    }

    boolean isForeign(EtcdResult<?> result) {
        return cluster.isMade() && cluster.isForeign(result.clusterId());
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
                + Long.toHexString(foreign.clusterId()) + ", and this node uses " + Long.toHexString(cluster.id())
                + ". After a restore, start most of the members, and leave this node running. Otherwise check --store: "
                + "a member that has lost its disk has to join its cluster again.");
        // The call is in doubt, because after a restore that cluster may yet become ours.
        EtcdResult<A> failure = new EtcdResult<>(foreign.toString(), null,
                Status.UNAVAILABLE.withDescription("it belongs to another cluster"), true);
        lastFailure = failure;
        return failure;
    }

    private boolean isProbing() {
        return !resolving.isEmpty() || all.values().stream().anyMatch(Member::isProbing);
    }

    /** Until a cluster is ours, all members are probed together, and calls wait for the results. */
    private boolean isElecting() {
        return !cluster.isMade() && isProbing();
    }

    private void probeIfNeeded() {
        long now = clock.getAsLong();
        boolean isNeeded = current == null || current.isInTrouble(slowNanos) || cluster.isProvisional();
        boolean isDue = now - nextProbesAt >= 0 || (current == null && !cluster.isMade());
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
                all.computeIfAbsent(socket(name, address),
                        key -> gone.containsKey(key) ? gone.remove(key) : open(name, address));
            }
        }
        gone.values().forEach(Member::close);
    }

    private static InetSocketAddress socket(URI name, InetAddress address) {
        return new InetSocketAddress(address, EtcdOptions.address(name).getPort());
    }

    private Member open(URI name, InetAddress address) {
        Member member = new Member(EtcdOptions.label(name, address), network.link(name, address), options, clock);
        probe(member);
        return member;
    }

    private void probe(Member member) {
        Health before = member.health();
        member.probe(result -> {
            if (result.answer() == null && member.health() != before && all.containsValue(member)) {
                report(result);
            } else if (result.answer() == null) {
                lastFailure = result; // the log has it already
            } else if (before == Health.UNKNOWN) {
                current = null; // choose anew, because this member may come first in the list
            }
            onNews();
            if (isForeign(result)) {
                refuse(member);
            }
        });
    }

    private void onNews() {
        elect();
        choose();
        serveWaiting();
    }

    private void elect() {
        boolean wasMade = cluster.isMade();
        long unheard = options.members().stream().distinct().mapToLong(this::countUnheard).sum();
        cluster.update(all.values(), unheard, !isProbing());
        if (cluster.isMade() && !wasMade) {
            all.values().stream().filter(member -> cluster.isForeign(member.clusterId())).forEach(this::refuse);
        }
    }

    /**
     * Returns how many members of a name have never answered. Its IPv4 and IPv6 addresses are taken for the same
     * members, which often listen on only one of them.
     */
    private long countUnheard(URI name) {
        List<InetAddress> found = addresses.getOrDefault(name, List.of());
        long ipv4 = found.stream().filter(Inet4Address.class::isInstance).count();
        long expected = found.isEmpty() ? 1 : Math.max(ipv4, found.size() - ipv4);
        List<Member> members = found.stream().map(address -> all.get(socket(name, address))).toList();
        return Math.max(0, expected - ClusterChoice.countAnswered(members));
    }

    /** If all fail, calls still go to one of our cluster, because it may be back before a probe shows that. */
    private void choose() {
        List<Member> ours = all.values().stream().filter(member -> !cluster.isForeign(member.clusterId()))
                .filter(member -> cluster.isMade() || member.health().compareTo(Health.REFUSES) <= 0).toList();
        Health best = ours.stream().map(Member::health).min(Comparator.naturalOrder()).orElse(Health.FAILS);
        List<Member> healthiest = ours.stream().filter(member -> member.health() == best).toList();
        long now = clock.getAsLong();
        long limit = healthiest.stream().filter(member -> member.hasFreshRoundTrip(now))
                .mapToLong(member -> FASTER * member.delay(now) + slowNanos).min().orElse(Long.MAX_VALUE);
        List<Member> fit = healthiest.stream().filter(member -> member.delay(now) <= limit).toList();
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
