package gcounter.services.kv;

import gcounter.services.message.Message;
import java.io.Closeable;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A provider of services, in memory or on etcd. One thread submits requests and drains replies. An asynchronous backend
 * wakes that thread when a reply is ready.
 */
public interface Backend extends Closeable {
    /** The names of its services. */
    Set<String> names();

    /** Submits a request to one of the {@link #names}. A reply is not guaranteed. */
    void submit(Message request);

    /** Passes on the replies that are ready, and returns their number. */
    int drain(Consumer<Message> to);

    /** Releases all resources. No more replies follow. */
    @Override
    void close();
}
