package gcounter.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private final List<String> evicted = new ArrayList<>();
    private long now;
    private final MemoryBudget budget = new MemoryBudget(10_000, () -> now);

    private record FakeHolder(String name, int silentSeconds, List<String> evicted) implements MemoryBudget.Holder {
        @Override
        public void evict(long heldBytes) {
            evicted.add(name);
        }
    }

    private MemoryAccount holding(String name, int silentSeconds, int bytes) {
        MemoryAccount account = budget.open(new FakeHolder(name, silentSeconds, evicted));
        account.charge(bytes);
        return account;
    }

    @Test
    void pausesReadsAndThenEvictsTheSlowestButNotTheIdle() {
        holding("idle", 200, 10);
        MemoryAccount busy = holding("busy", 0, 4000);
        holding("slow", 2, 3000);
        MemoryAccount slowest = holding("slowest", 9, 3000);
        assertThat(busy.ioBuffer(100).capacity()).isZero();
        assertThat(evicted).isEmpty();
        for (int i = 0; i < 3; i++) {
            now += MemoryBudget.GRACE_NANOS;
            assertThat(budget.enforce()).isFalse();
        }
        assertThat(evicted).containsExactly("slowest");
        assertThat(slowest.acceptsReplies()).isFalse();
        slowest.close();
        assertThat(busy.ioBuffer(100).capacity()).isEqualTo(100);
    }

    @Test
    void countsABufferUntilItsLastSliceIsReleased() {
        ByteBuf buffer = holding("one", 0, 0).directBuffer(16).writeZero(4000);
        ByteBuf slice = buffer.retainedSlice(0, 1);
        buffer.release();
        assertThat(budget.used()).isBetween(4000L, 5000L);
        slice.release();
        assertThat(budget.used()).isZero();
    }

    @Test
    void aClosedAccountIsRefundedOnce() {
        MemoryAccount account = holding("one", 0, 500);
        ByteBuf buffer = account.buffer(100);
        account.close();
        buffer.release();
        account.charge(7);
        assertThat(budget.used()).isZero();
    }
}
