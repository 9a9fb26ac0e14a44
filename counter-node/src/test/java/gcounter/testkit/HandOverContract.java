package gcounter.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.intake.Event;
import gcounter.node.intake.HandOver;
import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks what the flusher and one handler expect of a {@link HandOver} that holds {@link Lane#CAPACITY} requests. The
 * test's thread is the flusher. Each hand-over has a subclass.
 */
public abstract class HandOverContract {
    /** Longer than {@link Await} waits, so that a lost wake-up fails the test. */
    private static final long SLEEP_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int TOO_MANY = Lane.CAPACITY + 1;
    private static final List<Long> KINDS = List.of(0L, 3L, Lane.READ, 1L << 40, Lane.DONE, Lane.FRESH_READ);
    private static final List<Client> CLIENTS = List.of(new Client("c1"), new Client("c2"));

    private final HandOver handOver;
    private final HandOver.Writer writer;
    private final List<Request> requests = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private long drainedSum;

    private record Request(Client client, long messageId, long readAt, long delta) {}

    protected <H extends HandOver> HandOverContract(H handOver, Function<H, HandOver.Writer> writerOf) {
        this.handOver = handOver;
        this.writer = writerOf.apply(handOver);
    }

    /** With batches of one, the flusher has to be woken for every request. */
    @ParameterizedTest
    @ValueSource(ints = {1, 7})
    protected void drainsEachRequestOnceWholeAndInOrder(int batchSize) throws InterruptedException {
        List<Request> sent = LongStream.range(0, 3 * Lane.CAPACITY).mapToObj(HandOverContract::mixedRequest).toList();

        Thread handler = start(() -> sendInBatches(sent, batchSize));
        flushUntil(sent.size());
        Await.end(handler);

        assertThat(requests).isEqualTo(sent);
        assertThat(handOver.sum()).isEqualTo(drainedSum);
        assertThat(handOver.isEmpty()).isTrue();
    }

    @Test
    protected void publishesABatchAsAWhole() {
        add(1000);
        assertThat(handOver.isEmpty()).isTrue();

        writer.publish();

        assertThat(handOver.isEmpty()).isFalse();
        assertThat(turn(1024)).isEqualTo(1000);
        assertThat(handOver.sum()).isEqualTo(1000);
    }

    @Test
    protected void leavesRequestsBeyondTheLimitToTheNextTurn() {
        add(5);
        writer.publish();

        assertThat(turn(3)).isEqualTo(3);
        assertThat(handOver.isEmpty()).isFalse();
        assertThat(turn(3)).isEqualTo(2);
        assertThat(handOver.isEmpty()).isTrue();
    }

    @Test
    protected void drainsEventsInOrderAndUpToTheLimit() {
        List<Event> offered = List.of(gossip("n1"), gossip("n2"), gossip("n3"));
        offered.forEach(handOver::offer);

        assertThat(turn(2)).isEqualTo(2);
        assertThat(handOver.isEmpty()).isFalse();
        assertThat(turn(2)).isOne();
        assertThat(handOver.isEmpty()).isTrue();
        assertThat(events).isEqualTo(offered);
    }

    /** Both arrive during a drain, as init and the first request may. */
    @Test
    protected void letsNoRequestOvertakeAnEvent() {
        Event earlier = gossip("n1");
        Event awaited = gossip("n2");
        handOver.offer(earlier);

        handOver.drain(event -> {
            events.add(event);
            if (event.equals(earlier)) {
                handOver.offer(awaited);
                add(1);
                writer.publish();
            }
        }, this::onRequest, 4);

        assertThat(requests.isEmpty() || events.contains(awaited)).as("%s before %s", awaited, requests).isTrue();
        handOver.release();
        turn(4);
        assertThat(requests).hasSize(1);
    }

    @Test
    protected void includesDeferredAddsInTheSum() {
        handOver.addToSum(30);
        handOver.addToSum(10);
        add(2);
        writer.publish();
        turn(2);

        assertThat(handOver.sum()).isEqualTo(42);
    }

    @Test
    protected void countsRequestsFromSubmissionToRelease() {
        writer.add(CLIENTS.get(0), 1, 0, 0);
        writer.put(CLIENTS.get(0), 2, 0, Lane.READ);
        assertThat(writer.addsOnTheWay()).isOne();

        writer.publish();
        handOver.drain(events::add, this::onRequest, 2);
        assertThat(writer.addsOnTheWay()).isOne();

        handOver.release();
        assertThat(writer.addsOnTheWay()).isZero();
    }

    @Test
    protected void wakesTheFlusherWhenAnAddHasNoRoom() throws InterruptedException {
        assertWakesTheFlusher(() -> {
            add(TOO_MANY);
            writer.publish();
        });
    }

    @Test
    protected void wakesTheFlusherWhenAReadHasNoRoom() throws InterruptedException {
        List<Request> sent = LongStream.range(0, TOO_MANY)
                .mapToObj(id -> new Request(CLIENTS.get(0), id, 0, Lane.READ)).toList();

        assertWakesTheFlusher(() -> sendInBatches(sent, TOO_MANY));

        assertThat(requests).isEqualTo(sent);
    }

    @Test
    protected void wakesTheFlusherWhenAnEventHasNoRoom() throws InterruptedException {
        assertWakesTheFlusher(() -> {
            for (int i = 0; i < TOO_MANY; i++) {
                handOver.offer(gossip("n1"));
            }
        });
    }

    /** The handler rings only after its last message, so until then the hand-over has to ring. */
    private void assertWakesTheFlusher(Runnable sendTooMany) throws InterruptedException {
        Thread sleeper = start(() -> handOver.doorbell().sleep(SLEEP_NANOS, () -> false));
        Await.value("a sleeping thread", sleeper::getState, Thread.State.TIMED_WAITING::equals);

        Thread handler = start(() -> {
            sendTooMany.run();
            handOver.doorbell().ring();
        });
        Await.end(sleeper);
        flushUntil(TOO_MANY);
        Await.end(handler);
    }

    private static Request mixedRequest(long id) {
        return new Request(CLIENTS.get((int) id % CLIENTS.size()), id, -id, KINDS.get((int) id % KINDS.size()));
    }

    private static Event gossip(String source) {
        return new Event.PeerTotals(source, null, "");
    }

    private static Thread start(Runnable work) {
        Thread thread = new Thread(work);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void add(int count) {
        for (int id = 0; id < count; id++) {
            writer.add(CLIENTS.get(0), id, 0, 1);
        }
    }

    private void sendInBatches(List<Request> all, int batchSize) {
        for (int from = 0; from < all.size(); from += batchSize) {
            writer.startBatch();
            all.subList(from, Math.min(from + batchSize, all.size())).forEach(this::send);
            writer.publish();
            handOver.doorbell().ring();
        }
    }

    private void send(Request request) {
        if (request.delta >= 0) {
            writer.add(request.client, request.messageId, request.readAt, request.delta);
        } else {
            writer.put(request.client, request.messageId, request.readAt, request.delta);
        }
    }

    /** Takes turns, and sleeps between them, until so many requests and events have come. */
    private void flushUntil(int messages) {
        while (requests.size() + events.size() < messages) {
            handOver.doorbell().sleep(SLEEP_NANOS, () -> !handOver.isEmpty());
            turn(1000);
        }
    }

    private int turn(int atMost) {
        int drained = handOver.drain(events::add, this::onRequest, atMost);
        assertThat(handOver.sum()).as("the sum after a drain").isGreaterThanOrEqualTo(drainedSum);
        handOver.release();
        return drained;
    }

    private void onRequest(Client client, long messageId, long readAt, long delta) {
        requests.add(new Request(client, messageId, readAt, delta));
        drainedSum += Math.max(0, delta);
    }
}
