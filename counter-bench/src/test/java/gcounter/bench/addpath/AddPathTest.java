package gcounter.bench.addpath;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gcounter.node.wire.Client;
import gcounter.testkit.Await;
import gcounter.testkit.TestSize;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.annotations.Param;

/** The contract that every add path keeps: no add is lost, and a drain's total covers all adds drained so far. */
class AddPathTest {
    private static final int HANDLERS = 3;
    /** The flusher spins, so on a busy machine each full buffer costs a time slice. */
    private static final int ADDS = TestSize.of(10_000, 100_000);
    private static final int BURST = 25;
    private static final int SMALL_CAPACITY = 64;
    private static final int DELTAS = 4;

    private long drained;
    private long adds;

    /** With the small capacity, handlers often wait for room, also in the middle of a burst. */
    static Stream<Arguments> variants() throws ReflectiveOperationException {
        return Stream.of(AddPathBenchmark.class.getField("path").getAnnotation(Param.class).value())
                .flatMap(name -> Stream.of(arguments(name, AddPath.CAPACITY), arguments(name, SMALL_CAPACITY)));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void theTotalCoversEveryDrainedAdd(String name, int capacity) throws InterruptedException {
        assertContract(AddPath.named(name, HANDLERS, capacity));
    }

    @ParameterizedTest
    @ValueSource(strings = {"atomic", "array", "chunked", "growable", "unbounded", "xadd"})
    void soItDoesWithEachQueue(String queue) throws InterruptedException {
        assertContract(AddPath.named("adder+queue", HANDLERS, SMALL_CAPACITY, queue));
    }

    private void assertContract(AddPath path) throws InterruptedException {
        List<Thread> handlers = new ArrayList<>();
        for (int i = 0; i < HANDLERS; i++) {
            int handler = i;
            handlers.add(new Thread(() -> handle(path, handler)));
        }
        handlers.forEach(Thread::start);
        long total = 0;
        while (adds < (long) HANDLERS * ADDS) {
            total = path.drain((client, messageId, readAt, delta) -> {
                drained += delta;
                adds++;
            });
            assertThat(total).isGreaterThanOrEqualTo(drained);
        }
        for (Thread handler : handlers) {
            Await.end(handler);
        }
        assertThat(total).isEqualTo(drained).isEqualTo((long) HANDLERS * ADDS / DELTAS * (1 + 2 + 3));
    }

    private static void handle(AddPath path, int handler) {
        Client client = new Client("c1");
        for (int i = 0; i < ADDS; i += BURST) {
            path.put(handler, client, i, i / BURST % DELTAS, BURST);
        }
    }
}
