package gcounter.bench.addpath;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gcounter.node.wire.Client;
import gcounter.testkit.Await;
import gcounter.testkit.TestSize;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.annotations.Param;

/** The contract of every add path: each add arrives once and in order, and the total covers all drained adds. */
class AddPathTest {
    private static final int HANDLERS = 3;
    /** The flusher spins, so on a busy machine each full buffer costs a time slice. */
    private static final int ADDS = TestSize.of(10_000, 100_000);
    private static final int BURST = 25;
    private static final int SMALL_CAPACITY = 64;
    private static final int LESS_THAN_A_BURST = 16;
    private static final int DELTAS = 4;

    private long drained;
    private long adds;

    static Stream<String> paths() throws ReflectiveOperationException {
        return defaultPaths(ContentionBenchmark.class);
    }

    private static Stream<String> defaultPaths(Class<?> benchmark) throws ReflectiveOperationException {
        return Stream.of(benchmark.getField("path").getAnnotation(Param.class).value());
    }

    /** With the small capacity, handlers often wait for room, also in the middle of a burst. */
    static Stream<Arguments> variants() throws ReflectiveOperationException {
        return paths().flatMap(name -> Stream.of(arguments(name, AddPath.CAPACITY), arguments(name, SMALL_CAPACITY)));
    }

    static Stream<Handler> handlers() {
        return Stream.of(new Handler(), new ParsingHandler());
    }

    @ParameterizedTest
    @MethodSource("variants")
    void theTotalCoversEveryDrainedAdd(String name, int capacity) throws InterruptedException {
        assertContract(AddPath.named(name, HANDLERS, capacity), HANDLERS);
    }

    @ParameterizedTest
    @ValueSource(ints = {LESS_THAN_A_BURST, SMALL_CAPACITY})
    void theSingleProducerDisruptorKeepsTheContract(int capacity) throws InterruptedException {
        assertContract(AddPath.named("disruptor", 1, capacity), 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"atomic", "array", "chunked", "growable", "unbounded", "xadd"})
    void eachQueueKeepsTheContract(String queue) throws InterruptedException {
        assertContract(AddPath.named("adder+queue", HANDLERS, SMALL_CAPACITY, queue), HANDLERS);
    }

    @ParameterizedTest
    @MethodSource("paths")
    void oneDrainTakesAWholeGroupOfEachHandler(String name) {
        AddPath path = AddPath.named(name, HANDLERS);
        for (int handler = 0; handler < HANDLERS; handler++) {
            path.put(handler, new Client("c1"), /* messageId= */ 0, /* delta= */ 1, AddPath.GROUP);
        }

        path.drain((client, messageId, readAt, delta) -> adds++);

        assertThat(adds).isEqualTo((long) HANDLERS * AddPath.GROUP);
    }

    /** A gate with {@code --by path} would count a further path. */
    @Test
    void theHandOverAloneKeepsItsDefaultPaths() throws ReflectiveOperationException {
        assertThat(defaultPaths(AddPathBenchmark.class))
                .containsExactly("node", "striped", "adder+queue", "disruptor", "lock", "synchronized");
    }

    @ParameterizedTest
    @MethodSource("handlers")
    void eachBurstHasTheNextClientAndItsDelta(Handler handler) {
        AddPath path = AddPath.named("node", 1);
        List<String> arrived = new ArrayList<>();

        handler.add(path, 1);
        handler.add(path, 2);
        path.drain((client, messageId, readAt, delta) -> arrived.add(messageId + ": " + client.name() + " +" + delta));

        assertThat(arrived).containsExactly("0: c0 +1", "1: c1 +2", "2: c1 +2");
    }

    /** The Disruptor's total comes from the drained adds, so only the handlers' own sum can show a loss. */
    @ParameterizedTest
    @MethodSource("handlers")
    void theBenchmarkFailsIfAnAddIsLost(Handler handler) {
        AddPath path = AddPath.named("disruptor", 1);
        AddPath neverDrained = AddPath.named("disruptor", 1);
        FlusherThread flusher = new FlusherThread(path, new ChecksumSink());
        flusher.start();

        handler.add(path, 1);
        handler.add(neverDrained, 1);

        assertThatIllegalStateException().isThrownBy(() -> flusher.finish(handler.sum))
                .withMessageContaining("have added 3, but the drained adds sum up to 1");
    }

    private void assertContract(AddPath path, int handlerCount) throws InterruptedException {
        List<Thread> handlers = new ArrayList<>();
        for (int i = 0; i < handlerCount; i++) {
            int handler = i;
            handlers.add(new Thread(() -> handle(path, handler)));
        }
        handlers.forEach(Thread::start);
        long total = 0;
        long[] nextIds = new long[handlerCount];
        while (adds < (long) handlerCount * ADDS) {
            total = path.drain((client, messageId, readAt, delta) -> {
                assertThat(messageId).isEqualTo(nextIds[Integer.parseInt(client.name())]++);
                drained += delta;
                adds++;
            });
            assertThat(total).isGreaterThanOrEqualTo(drained);
        }
        for (Thread handler : handlers) {
            Await.end(handler);
        }
        assertThat(total).isEqualTo(drained).isEqualTo((long) handlerCount * ADDS / DELTAS * (1 + 2 + 3));
    }

    private static void handle(AddPath path, int handler) {
        Client client = new Client(Integer.toString(handler));
        for (int i = 0; i < ADDS; i += BURST) {
            path.put(handler, client, i, i / BURST % DELTAS, BURST);
        }
    }
}
