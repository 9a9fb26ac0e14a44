package gcounter.daemon.server;

import gcounter.node.wire.Outbox;
import gcounter.services.log.RateLimitedLog;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;

/**
 * The daemon's log, in lines of the form {@code time=... node=... event="..." key=value ...} (logfmt). Any thread.
 */
public final class Log {
    private final String node;
    private final RateLimitedLog lines;

    /** @param out takes each line */
    public Log(Consumer<String> out, String node) {
        this.node = node;
        this.lines = new RateLimitedLog(out, System::nanoTime);
    }

    /** @param details names and values, in turn */
    public synchronized void line(String event, Object... details) {
        lines.line(text(event, details));
    }

    /** Writes at most one line of this kind in ten seconds. */
    public synchronized void limited(String kind, String event, Object... details) {
        lines.limited(kind, () -> text(event, details));
    }

    private String text(String event, Object... details) {
        StringBuilder text = new StringBuilder("time=").append(Instant.now().truncatedTo(ChronoUnit.MILLIS))
                .append(" node=").append(node).append(" event=").append(quoted(event));
        for (int i = 0; i < details.length; i += 2) {
            text.append(' ').append(details[i]).append('=').append(quoted(String.valueOf(details[i + 1])));
        }
        return text.toString();
    }

    private static String quoted(String text) {
        boolean plain = !text.isEmpty() && text.chars().allMatch(c -> c > ' ' && c < 127 && c != '"' && c != '=');
        return plain ? text : Outbox.quote(text);
    }
}
