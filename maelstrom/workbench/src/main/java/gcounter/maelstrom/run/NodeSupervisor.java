package gcounter.maelstrom.run;

import gcounter.maelstrom.cluster.fault.NodeControl;
import gcounter.maelstrom.cluster.net.NetworkFaults;
import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.workload.Clients;
import gcounter.maelstrom.workload.InitHandshake;
import gcounter.services.message.Message;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/**
 * Kills, restarts, pauses and resumes nodes for the faults, and updates the network and the clients accordingly. A
 * killed node is off the network until its new process has started. It gets no operations until it has answered
 * {@code init}. Conductor's thread only.
 */
final class NodeSupervisor implements NodeControl {
    private static final long NEVER = Long.MIN_VALUE;

    private final List<String> nodes;
    private final Cluster cluster;
    private final NetworkFaults networkFaults;
    private final InitHandshake handshake;
    private final Clients clients;
    private final CycleClock clock;
    private final BitSet killed = new BitSet();
    /** The killed nodes whose restart is under way. */
    private final BitSet starting = new BitSet();
    private final BitSet paused = new BitSet();
    private final long[] resumed;

    NodeSupervisor(List<String> nodes, Cluster cluster, NetworkFaults networkFaults, InitHandshake handshake,
                   Clients clients, CycleClock clock) {
        this.nodes = nodes;
        this.cluster = cluster;
        this.networkFaults = networkFaults;
        this.handshake = handshake;
        this.clients = clients;
        this.clock = clock;
        resumed = new long[nodes.size()];
        Arrays.fill(resumed, NEVER);
    }

    /** Skips a node that has already exited by itself, so that its crash is still reported. */
    @Override
    public void kill(int node) {
        if (killed.get(node) || !cluster.kill(node)) {
            return;
        }
        killed.set(node);
        resume(node);
        handshake.forget(node);
        networkFaults.disconnect(nodes.get(node));
        clients.suspend(node, clock.now());
    }

    @Override
    public void restart(int node) {
        if (killed.get(node) && !starting.get(node)) {
            starting.set(node);
            cluster.restart(node, String.format(Locale.ROOT,
                    "%s %.3f s into the test ----", Cluster.RESTART_MARK, clock.seconds()));
        }
    }

    /** Reconnects a node whose new process has started, and sends it {@code init}. */
    void started(int node) {
        starting.clear(node);
        killed.clear(node);
        networkFaults.reconnect(nodes.get(node));
        handshake.begin(node, clock.now());
    }

    @Override
    public void pause(int node) {
        if (!killed.get(node) && !paused.get(node)) {
            paused.set(node);
            cluster.pause(node);
            handshake.hold(node);
        }
    }

    @Override
    public void resume(int node) {
        if (paused.get(node)) {
            paused.clear(node);
            cluster.resume(node);
            resumed[node] = clock.now();
            handshake.release(node, resumed[node]);
        }
    }

    /** Consumes a message if its client is waiting for {@code init_ok}. Returns false otherwise. */
    boolean receive(Message message) {
        if (!handshake.awaits(message.reply().client())) {
            return false;
        }
        int node = handshake.receive(message.reply(), message, clock.now());
        if (node >= 0) {
            cluster.noteDescendants(node);
            clients.admit(node);
        }
        return true;
    }

    /** Whether all nodes are up and initialised. */
    boolean allUp() {
        return killed.isEmpty() && handshake.isComplete();
    }

    /** Whether the node was paused, or the workbench stalled, since the given time on the conductor's clock. */
    boolean wasPaused(int node, long since) {
        return clock.stalledSince(since) || paused.get(node) || resumed[node] != NEVER && resumed[node] >= since;
    }
}
