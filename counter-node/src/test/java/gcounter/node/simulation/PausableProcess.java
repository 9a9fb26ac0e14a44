package gcounter.node.simulation;

import gcounter.node.FakeClock;
import gcounter.node.NodeRig;
import gcounter.node.flusher.Extension;
import gcounter.node.flusher.FlusherSettings;
import gcounter.node.intake.Submitter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** A process of n0 or n1 with a clock of its own. It is paused as long as nobody calls it. */
final class PausableProcess {
    final String name;
    final String node;
    /** Its calls that have not reached the store. */
    final Deque<JsonNode> calls = new ArrayDeque<>();
    /** Whether another process has taken a slot from it. */
    boolean hasLostASlot;

    private final FakeClock clock = new FakeClock();
    private final NodeRig rig;
    private final BiConsumer<PausableProcess, JsonNode> onMessage;

    /** @param onMessage gets each message that the process sends */
    PausableProcess(String name, String node, long seed, FlusherSettings settings, Extension extension,
            BiConsumer<PausableProcess, JsonNode> onMessage) {
        this.name = name;
        this.node = node;
        this.onMessage = onMessage;
        this.rig = new NodeRig(clock, clock, seed, settings, extension);
    }

    void init() {
        receive("c0", "{\"type\":\"init\",\"msg_id\":0,\"node_id\":\"" + node + "\",\"node_ids\":[\"n0\",\"n1\"]}");
    }

    void receive(String source, String body) {
        run(() -> rig.read(NodeRig.line(source, body)));
    }

    void submit(Consumer<Submitter> request) {
        run(() -> rig.submit(request));
    }

    void pass(long millis) {
        run(() -> clock.advanceMillis(millis));
    }

    void passUntilNextTurn() {
        run(() -> clock.set(Math.max(clock.getAsLong(), rig.flusher().nextTurn())));
    }

    boolean isReady() {
        return rig.flusher().isReady();
    }

    /** Why the process has ended; null while it runs. */
    String failure() {
        return rig.flusher().failure();
    }

    private void run(Runnable input) {
        if (failure() == null) {
            input.run();
            rig.turn().forEach(message -> onMessage.accept(this, message));
        }
    }
}
