package gcounter.node.timer;

import java.util.function.LongSupplier;

/** The time of the flusher's turn, in nanoseconds: one reading of the clock, unless a write interrupts the turn. */
public final class TurnClock implements LongSupplier {
    private long now;

    public void set(long nanos) {
        now = nanos;
    }

    @Override
    public long getAsLong() {
        return now;
    }
}
