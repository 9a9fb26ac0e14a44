package gcounter.services.kv;

import gcounter.services.message.Message;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** A backend that queues its replies until they are drained. One thread only. */
public abstract class QueuedBackend implements Backend {
    private final Queue<Message> ready = new ArrayDeque<>();

    protected final void reply(Message reply) {
        ready.add(reply);
    }

    @Override
    public int drain(Consumer<Message> to) {
        int drained = ready.size();
        for (int i = 0; i < drained; i++) {
            to.accept(ready.remove());
        }
        return drained;
    }

    @Override
    public void close() {
        ready.clear();
    }
}
