package gcounter.maelstrom.workload;

import gcounter.maelstrom.cluster.net.Latency;
import gcounter.maelstrom.cluster.net.MessageCounts;
import gcounter.maelstrom.cluster.net.MessageLog;
import gcounter.maelstrom.cluster.net.NetworkFaults;
import gcounter.maelstrom.cluster.net.SimulatedNetwork;
import gcounter.services.message.JsonBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Fake nodes that only collect the bytes sent to them. */
final class FakeNodes {
    private static final ObjectMapper JSON = new ObjectMapper();

    final List<String> names;
    final MessageCounts counts = new MessageCounts();
    final RequestWriter requests;
    private final List<JsonBuffer> stdin = new ArrayList<>();

    FakeNodes(int count) {
        this(count, MessageLog.off());
    }

    FakeNodes(int count, MessageLog log) {
        names = IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
        names.forEach(name -> stdin.add(new JsonBuffer(16)));
        SimulatedNetwork network = new SimulatedNetwork(new Latency(Latency.Shape.constant, 0),
                new NetworkFaults(new Random(1)), counts, log, new Random(1));
        requests = new RequestWriter(names, network, stdin::get);
    }

    /** The messages that were sent to a node since the last call. */
    List<JsonNode> take(int node) {
        List<JsonNode> messages = new ArrayList<>();
        for (String line : stdin.get(node).toString().lines().toList()) {
            messages.add(JSON.readTree(line));
        }
        stdin.get(node).clear();
        return messages;
    }
}
