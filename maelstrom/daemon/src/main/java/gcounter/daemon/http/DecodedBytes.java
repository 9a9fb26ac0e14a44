package gcounter.daemon.http;

import gcounter.daemon.server.MemoryAccount;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;

/**
 * Estimates the memory of the decoded messages that one handler holds, and charges it to the connection. As objects,
 * short headers take forty times their length. Runs on the connection's event loop.
 */
final class DecodedBytes {
    /** A header or a piece of a body, without its text. */
    static final int PART = 128;

    private static final int HEAD = 384;
    /** Charges are rounded down to this, so that a small request does not touch the shared budget. */
    private static final int STEP = 1024;

    private final MemoryAccount account;
    private long bytes;

    DecodedBytes(MemoryAccount account) {
        this.account = account;
    }

    /** The size of a message without its buffers, which the account counts by itself. */
    static long of(Object message) {
        return (message instanceof HttpRequest request ? HEAD + request.uri().length() + sum(request.headers()) : PART)
                + (message instanceof LastHttpContent last ? sum(last.trailingHeaders()) : 0);
    }

    private static long sum(HttpHeaders headers) {
        long sum = 0;
        for (var fields = headers.iteratorCharSequence(); fields.hasNext();) {
            var field = fields.next();
            sum += PART + field.getKey().length() + field.getValue().length();
        }
        return sum;
    }

    void add(long more) {
        long steps = (bytes + more) / STEP - bytes / STEP;
        bytes += more;
        if (steps != 0) {
            account.charge(steps * STEP);
        }
    }

    void clear() {
        add(-bytes);
    }
}
