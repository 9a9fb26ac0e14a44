package gcounter.daemon.server;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledHeapByteBuf;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the memory that one connection holds, and charges it to the {@link MemoryBudget}. Any thread.
 *
 * <p>It is the connection's allocator, so it also sees the buffers inside Netty's handlers for TLS and HTTP. All
 * buffers are plain arrays on the heap. With a pool, a small buffer could keep a large chunk alive, uncounted.
 */
public final class MemoryAccount extends AbstractByteBufAllocator {
    /** The objects around a buffer's array, and its entry in the queue of writes, in bytes. */
    private static final int BUFFER_OVERHEAD = 256;
    /** Keeps the balance negative, whatever is charged or refunded later. */
    private static final long CLOSED = Long.MIN_VALUE / 2;

    private final MemoryBudget budget;
    private final MemoryBudget.Holder holder;
    private final AtomicLong held = new AtomicLong();
    private volatile boolean evicted;

    MemoryAccount(MemoryBudget budget, MemoryBudget.Holder holder) {
        this.budget = budget;
        this.holder = holder;
    }

    /** Charges objects other than buffers. A negative number refunds an earlier charge. */
    public void charge(long bytes) {
        if (held.getAndAdd(bytes) >= 0) {
            budget.charge(bytes);
        }
    }

    /** Refunds everything, and ignores later charges. */
    void close() {
        budget.close(this, Math.max(0, held.getAndSet(CLOSED)));
    }

    long held() {
        return Math.max(0, held.get());
    }

    int silentSeconds() {
        return holder.silentSeconds();
    }

    void evict() {
        evicted = true;
        holder.evict(held());
    }

    boolean isEvicted() {
        return evicted;
    }

    /** Enforces the budget, and returns whether this connection is still worth a reply. */
    public boolean acceptsReplies() {
        budget.enforce();
        return !evicted;
    }

    /**
     * Allocates the buffer for a read from the socket. An empty buffer postpones the read to the loop's next turn.
     * Switching off auto-read would not do, because Netty's decoders read on until their message is complete.
     */
    @Override
    public ByteBuf ioBuffer(int capacity) {
        return heapBuffer(budget.enforce() && !evicted ? capacity : 0);
    }

    @Override
    protected ByteBuf newHeapBuffer(int capacity, int maxCapacity) {
        return new UnpooledHeapByteBuf(this, capacity, maxCapacity) {
            @Override
            protected byte[] allocateArray(int length) {
                charge(cost(length));
                return new byte[length];
            }

            @Override
            protected void freeArray(byte[] array) {
                charge(-cost(array.length));
            }
        };
    }

    private static long cost(long length) {
        return length == 0 ? 0 : length + BUFFER_OVERHEAD;
    }

    @Override
    protected ByteBuf newDirectBuffer(int capacity, int maxCapacity) {
        return newHeapBuffer(capacity, maxCapacity);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return false;
    }
}
