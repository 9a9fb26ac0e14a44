package gcounter.services.log;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A log that writes each kind of line at most once in ten seconds, with the number of lines that it suppressed. One
 * thread only.
 */
public final class RateLimitedLog {
    private static final long INTERVAL = TimeUnit.SECONDS.toNanos(10);

    private final Consumer<String> out;
    private final LongSupplier clock;
    private final Map<String, Kind> kinds = new HashMap<>();

    /**
     * @param out   takes each line
     * @param clock nanoseconds
     */
    public RateLimitedLog(Consumer<String> out, LongSupplier clock) {
        this.out = out;
        this.clock = clock;
    }

    /** Writes a line now. */
    public void line(String sentence) {
        out.accept(sentence);
    }

    /** Writes a line, unless one of this kind was written in the last ten seconds. */
    public void limited(String kind, String sentence) {
        limited(kind, () -> sentence);
    }

    /** Does the same, and makes the line only if it is written. */
    public void limited(String kind, Supplier<String> line) {
        long now = clock.getAsLong();
        Kind known = kinds.computeIfAbsent(kind, _ -> new Kind(now - INTERVAL));
        if (now - known.written < INTERVAL) {
            known.suppressed++;
            return;
        }
        String sentence = line.get();
        out.accept(known.suppressed == 0 ? sentence
                : sentence + " (And " + known.suppressed + " more of this kind before.)");
        known.written = now;
        known.suppressed = 0;
    }

    private static final class Kind {
        private long written;
        private long suppressed;

        private Kind(long written) {
            this.written = written;
        }
    }
}
