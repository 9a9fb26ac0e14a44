package gcounter.services.kv;

import gcounter.services.message.Message;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** A backend that answers each request at once. One thread only. */
public abstract class ImmediateBackend implements Backend {
    private final Queue<Message> answers = new ArrayDeque<>();

    /** Executes a request, and returns its reply or an error reply. */
    public abstract Message answer(Message request);

    @Override
    public final void submit(Message request) {
        answers.add(answer(request));
    }

    @Override
    public final int drain(Consumer<Message> to) {
        int drained = answers.size();
        for (int i = 0; i < drained; i++) {
            to.accept(answers.remove());
        }
        return drained;
    }

    @Override
    public final void close() {
        answers.clear();
    }
}
