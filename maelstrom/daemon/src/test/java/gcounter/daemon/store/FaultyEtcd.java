package gcounter.daemon.store;

import gcounter.services.etcd.Etcd;
import gcounter.services.etcd.EtcdResult;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.util.Random;
import java.util.function.Consumer;

/**
 * The way to an {@link EtcdModel}. It delays, reorders and loses requests and responses, and a call that has timed out
 * may still be carried out. Times are milliseconds.
 */
final class FaultyEtcd implements Etcd {
    private static final String MEMBER = "the model";
    private static final int DEADLINE = 1000;

    private final EtcdModel model;
    private final Timeline time;
    private final Random random;
    private final int distance;
    private Fault fault = Fault.NONE;
    private long faultEndsAt;
    /** Changes when etcd stops. Messages do not outlive their connection. */
    private int connection;
    private long calls;

    /** The state of etcd and of the network. */
    enum Fault {
        NONE(3, 0), SLOW(500, 0), STALLED(3000, 0), LOSSY(50, 0.3), DOWN(3, 1),
        /** Messages wait for the end of the fault, as when etcd is paused. */
        PAUSED(3, 0);

        private final int maxDelay;
        private final double loss;

        Fault(int maxDelay, double loss) {
            this.maxDelay = maxDelay;
            this.loss = loss;
        }

        int meanRoundTrip() {
            return maxDelay;
        }
    }

    /** @param distance how long a message takes besides the delay of the fault */
    FaultyEtcd(EtcdModel model, Timeline time, Random random, int distance) {
        this.distance = distance;
        this.model = model;
        this.time = time;
        this.random = random;
    }

    void start(Fault next, long duration) {
        fault = next;
        faultEndsAt = time.now() + duration;
        if (next == Fault.DOWN) {
            connection++;
        }
    }

    /** Leaves out the renewal that each daemon sends once a second. */
    long calls() {
        return calls;
    }

    @Override
    public <Q, A> void call(MethodDescriptor<Q, A> method, Q request, Consumer<EtcdResult<A>> to) {
        calls += request instanceof LeaseKeepAliveRequest ? 0 : 1;
        long sentAt = time.now();
        Consumer<EtcdResult<A>> first = new FirstOnly<>(to);
        time.after(DEADLINE, () -> first.accept(new EtcdResult<>(MEMBER, null, Status.DEADLINE_EXCEEDED, true)));
        transmit(() -> {
            EtcdResult<A> result = execute(request, sentAt);
            transmit(() -> first.accept(result));
        });
    }

    @SuppressWarnings("unchecked") // the model returns the response that belongs to the request
    private <A> EtcdResult<A> execute(Object request, long sentAt) {
        try {
            return new EtcdResult<>(MEMBER, (A) model.execute(request, sentAt), Status.OK, true);
        } catch (StatusException e) {
            return new EtcdResult<>(MEMBER, null, e.getStatus(), true);
        }
    }

    private void transmit(Runnable arrival) {
        Fault present = time.now() < faultEndsAt ? fault : Fault.NONE;
        if (random.nextDouble() < present.loss) {
            return;
        }
        int used = connection;
        long pause = present == Fault.PAUSED ? faultEndsAt - time.now() : 0;
        time.after(pause + distance + random.nextInt(1, present.maxDelay), () -> {
            if (used == connection) {
                arrival.run();
            }
        });
    }

    private static final class FirstOnly<T> implements Consumer<T> {
        private final Consumer<T> to;
        private boolean done;

        FirstOnly(Consumer<T> to) {
            this.to = to;
        }

        @Override
        public void accept(T value) {
            if (!done) {
                done = true;
                to.accept(value);
            }
        }
    }
}
