package gcounter.services.kv;

import gcounter.services.message.Message;
import java.util.function.Consumer;

/** A backend that answers each request at once. One thread only. */
public abstract class ImmediateBackend implements Backend {
    private final ReplyQueue answers = new ReplyQueue();

    /** Executes a request, and returns its reply or an error reply. */
    public abstract Message answer(Message request);

    @Override
    public final void submit(Message request) {
        answers.add(answer(request));
    }

    @Override
    public final int drain(Consumer<Message> to) {
        return answers.drain(to);
    }

    @Override
    public final void close() {
        answers.drain(_ -> { });
    }
}
