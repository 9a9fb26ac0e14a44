package gcounter.maelstrom.cluster.net;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.message.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SimulatedNetworkTest {
    private final NetworkFaults networkFaults = new NetworkFaults(new Random(2));
    private final MessageCounts counts = new MessageCounts();
    private final List<String> arrived = new ArrayList<>();

    private SimulatedNetwork network(Latency.Shape shape, long mean) {
        return new SimulatedNetwork(new Latency(shape, mean), networkFaults, counts, MessageLog.off(), new Random(1));
    }

    private static Message message(String src, String dest, int number) {
        return new Message(src, dest, "t" + number, Integer.toString(number).getBytes(StandardCharsets.UTF_8));
    }

    private static long millis(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private void deliver(SimulatedNetwork network, long now) {
        network.deliver(now, (id, message) -> arrived.add(message.text()));
    }

    @Test
    void aMessageArrivesWhenItsLatencyIsOver() {
        SimulatedNetwork network = network(Latency.Shape.constant, 50);
        network.send(message("n1", "n2", 1), millis(100));
        assertThat(network.nextDue()).isEqualTo(millis(150));
        deliver(network, millis(150) - 1);
        assertThat(arrived).isEmpty();
        deliver(network, millis(150));
        assertThat(arrived).containsExactly("1");
        assertThat(network.nextDue()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void withOneLatencyForAllTheOrderIsKept() {
        SimulatedNetwork network = network(Latency.Shape.constant, 0);
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            network.send(message("n1", "n2", i), 0);
            sent.add(Integer.toString(i));
        }
        deliver(network, 0);
        assertThat(arrived).isEqualTo(sent);
    }

    @Test
    void withManyLatenciesMessagesOvertakeEachOther() {
        SimulatedNetwork network = network(Latency.Shape.exponential, 10);
        for (int i = 0; i < 100; i++) {
            network.send(message("n1", "seq-kv", i), 0);
        }
        deliver(network, millis(1000));
        assertThat(arrived).hasSize(100).isNotEqualTo(arrived.stream().sorted().toList());
    }

    @Test
    void partitionsAreJudgedOnArrival() {
        SimulatedNetwork network = network(Latency.Shape.constant, 10);
        Map<String, Set<String>> cut = Map.of("n2", Set.of("n1"));
        networkFaults.partition(cut);
        network.send(message("n1", "n2", 1), 0);
        networkFaults.heal();
        deliver(network, millis(10));
        network.send(message("n1", "n2", 2), millis(10));
        network.send(message("n2", "n1", 3), millis(10));
        network.send(message("n2", "seq-kv", 4), millis(10));
        networkFaults.partition(cut);
        deliver(network, millis(20));
        assertThat(arrived).containsExactly("1", "3", "4");
    }

    @Test
    void everythingIsCounted() {
        SimulatedNetwork network = network(Latency.Shape.constant, 10);
        networkFaults.partition(Map.of("n2", Set.of("n1")));
        network.send(message("n1", "n2", 1), 0);
        network.send(message("n1", "seq-kv", 2), 0);
        network.send(message("n1", "n3", 3), millis(100));
        network.countRequest("add");
        deliver(network, millis(50));
        assertThat(counts.servers()).isEqualTo(new MessageCounts.Count(3, 1));
        assertThat(counts.clients()).isEqualTo(new MessageCounts.Count(1, 1));
        assertThat(counts.all()).isEqualTo(new MessageCounts.Count(4, 2));
        assertThat(counts.types()).containsExactly(
                new MessageCounts.TypeCount(Link.CLIENT_TO_NODE, "add", 1),
                new MessageCounts.TypeCount(Link.NODE_TO_NODE, "t1", 1),
                new MessageCounts.TypeCount(Link.NODE_TO_NODE, "t3", 1),
                new MessageCounts.TypeCount(Link.NODE_TO_SERVICE, "t2", 1));
    }

    @Test
    void typesWithoutEndAreCountedTogether() {
        SimulatedNetwork network = network(Latency.Shape.constant, 0);
        for (int i = 0; i < 1000; i++) {
            network.send(message("n1", "n2", i), 0);
        }
        assertThat(counts.types()).hasSize(65)
                .first().isEqualTo(new MessageCounts.TypeCount(Link.NODE_TO_NODE, "(other types)", 936));
    }

    @Test
    void theFirstMessagesAreKeptWithTheirTimes() {
        MessageLog log = new MessageLog(3, null, null);
        SimulatedNetwork network = new SimulatedNetwork(new Latency(Latency.Shape.constant, 10), networkFaults, counts,
                log, new Random(1));
        networkFaults.partition(Map.of("n2", Set.of("n1")));
        network.send(message("n1", "n2", 1), 5);
        network.send(message("n1", "seq-kv", 2), millis(1));
        deliver(network, millis(20));
        assertThat(network.isTraced()).isTrue();
        network.countReply(message("n1", "c3", 3), millis(21));
        network.send(message("n1", "n3", 4), millis(30));
        deliver(network, millis(50));
        assertThat(network.isTraced()).isFalse();
        assertThat(log.isFull()).isTrue();
        assertThat(log.entries()).extracting(MessageLog.Entry::sent).containsExactly(5L, millis(1), millis(21));
        assertThat(log.entries()).extracting(entry -> entry.received().size()).containsExactly(0, 1, 1);
        assertThat(log.entries()).extracting(entry -> entry.dropped().size()).containsExactly(1, 0, 0);
        assertThat(log.entries().get(1).received()).containsExactly(millis(20));
    }

    @Test
    void deliversADueMessageThatWasSentDuringADelivery() {
        SimulatedNetwork network = network(Latency.Shape.constant, 0);
        network.send(message("n1", "seq-kv", 1), 0);
        network.deliver(0, (id, message) -> {
            arrived.add(message.text());
            if (arrived.size() == 1) {
                network.send(message("seq-kv", "n1", 2), 0);
            }
        });
        assertThat(arrived).containsExactly("1", "2");
    }

    @Test
    void aForwardedRequestArrivesOnceAndAtOnce() {
        SimulatedNetwork network = network(Latency.Shape.constant, 100);
        networkFaults.loss(1);
        networkFaults.duplication(1);

        network.send(message("c3", "n0", 1), 0);
        deliver(network, 0);

        assertThat(arrived).containsExactly("1");
        assertThat(counts.servers().sent()).isZero();
    }
}
