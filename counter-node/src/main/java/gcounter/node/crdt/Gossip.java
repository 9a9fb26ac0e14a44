package gcounter.node.crdt;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.node.timer.Timer;
import gcounter.node.wire.Outbox;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.random.RandomGenerator;

/**
 * Spreads the totals in rounds that are at least an interval apart.
 *
 * <p><b>News go through a relay.</b> A node sends its news to the relay. The relay sends everything that it has
 * received within an interval to everyone. That takes two messages for a node and interval; random gossip needs several
 * times as many for the same speed. The relay is the first node in the list that was heard lately, this one included,
 * so there is no election. When the relay falls silent, each node acts as the relay until it hears an earlier node.
 * Rounds start at random times, so only a few nodes do so at once.
 *
 * <p><b>Repetition repairs losses.</b> Each node also repeats its totals, ever more rarely, to a random peer, or first
 * to one whose gossip has shown that it lacks something. An idle cluster is nearly silent. Lost, duplicate and
 * overtaken messages do no harm. Used by the flusher; times are nanoseconds.
 */
public final class Gossip implements Timer {
    /** How many intervals pass without news before a node first repeats its totals, and at most between repetitions. */
    private static final int FIRST_REPETITION = 5;
    private static final int LAST_REPETITION = 15;
    /** For how many intervals a node counts as heard lately. */
    private static final int LATELY = 5;
    private static final long NEVER = Long.MIN_VALUE;

    private final GCounter counter;
    private final String self;
    private final List<String> peers;
    private final Outbox outbox;
    private final RandomGenerator random;
    private final long interval;
    /** When the last message of each node arrived, in the order of the nodes. */
    private final long[] heardAt;
    private final Set<String> lacking = new LinkedHashSet<>();
    private boolean news;
    private long repetition;
    private long lastRound;
    private long nextRound;

    /** @param interval the time between rounds while there are news */
    public Gossip(GCounter counter, String self, Outbox outbox, RandomGenerator random, long interval, long now) {
        this.counter = counter;
        this.self = self;
        this.peers = counter.peersOf(self);
        this.outbox = outbox;
        this.random = random;
        this.interval = interval;
        this.heardAt = new long[counter.nodes().size()];
        Arrays.fill(heardAt, NEVER);
        this.repetition = interval * FIRST_REPETITION;
        this.lastRound = now - random.nextLong(interval);
        this.nextRound = now + repetition;
    }

    /** Schedules a round, because the counter has changed. */
    public void onNews(long now) {
        news = true;
        repetition = interval * FIRST_REPETITION;
        soon(now);
    }

    /** Merges a peer's totals. It ignores values that are not totals, and this node's own entry. */
    public void onPeerTotals(String source, JsonNode totals, long now) {
        boolean changed = false;
        for (Map.Entry<String, JsonNode> entry : totals.properties()) {
            JsonNode total = entry.getValue();
            if (!entry.getKey().equals(self) && total.isIntegralNumber() && total.canConvertToLong()) {
                changed |= counter.merge(entry.getKey(), total.longValue());
            }
        }
        int index = counter.nodes().indexOf(source);
        if (index >= 0) {
            heardAt[index] = now;
        }
        if (changed && !source.equals(relay(now))) {
            onNews(now); // the relay sends its totals to everyone itself
        } else if (!news && peers.contains(source) && lacksSome(totals)) {
            lacking.add(source);
            soon(now);
        }
    }

    /** Starts a round if one is due; returns how many messages it sent. */
    @Override
    public int tick(long now) {
        if (peers.isEmpty() || now < nextRound) {
            return 0;
        }
        lastRound = now;
        nextRound = now + repetition;
        if (counter.value() == 0) {
            return 0;
        }
        int sent = news ? sendNews(relay(now)) : repeat();
        news = false;
        return sent;
    }

    /** Nanoseconds until {@link #tick} may have something to do. */
    public long untilNextRound(long now) {
        return peers.isEmpty() ? Long.MAX_VALUE : nextRound - now;
    }

    @Override
    public long untilNext(long now) {
        return untilNextRound(now);
    }

    private void soon(long now) {
        nextRound = Math.min(nextRound, Math.max(now, lastRound + interval));
    }

    private String relay(long now) {
        List<String> nodes = counter.nodes();
        int i = 0;
        while (!nodes.get(i).equals(self) && !isHeardLately(i, now)) {
            i++;
        }
        return nodes.get(i);
    }

    private boolean isHeardLately(int node, long now) {
        return heardAt[node] != NEVER && now - heardAt[node] <= LATELY * interval;
    }

    private int sendNews(String relay) {
        String body = encode();
        if (!relay.equals(self)) {
            outbox.send(relay, body);
            return 1;
        }
        for (String peer : peers) {
            outbox.send(peer, body);
        }
        return peers.size();
    }

    private int repeat() {
        repetition = Math.min(repetition * 2, interval * LAST_REPETITION);
        String peer = lacking.isEmpty() ? randomPeer() : lacking.iterator().next();
        lacking.remove(peer);
        outbox.send(peer, encode());
        return 1;
    }

    private String randomPeer() {
        return peers.get(random.nextInt(peers.size()));
    }

    /** Compares the cluster's nodes alone, because peers of older versions never keep the totals of others. */
    private boolean lacksSome(JsonNode totals) {
        for (String node : counter.nodes()) {
            if (totals.path(node).asLong() < counter.total(node)) {
                return true;
            }
        }
        return false;
    }

    private String encode() {
        StringJoiner totals = new StringJoiner(",", "{\"type\":\"gossip\",\"totals\":{", "}}");
        for (Map.Entry<String, Long> entry : counter.totals().entrySet()) {
            if (entry.getValue() > 0) {
                totals.add(Outbox.quote(entry.getKey()) + ':' + entry.getValue());
            }
        }
        return totals.toString();
    }
}
