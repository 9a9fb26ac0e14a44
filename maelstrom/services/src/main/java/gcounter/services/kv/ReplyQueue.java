package gcounter.services.kv;

import gcounter.services.message.Message;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** The replies of a {@link Backend} that are ready. One thread only. */
public final class ReplyQueue {
    private final Queue<Message> ready = new ArrayDeque<>();

    public void add(Message reply) {
        ready.add(reply);
    }

    /** See {@link Backend#drain}. Replies that are added meanwhile wait for the next call. */
    public int drain(Consumer<Message> to) {
        int drained = ready.size();
        for (int i = 0; i < drained; i++) {
            to.accept(ready.remove());
        }
        return drained;
    }
}
