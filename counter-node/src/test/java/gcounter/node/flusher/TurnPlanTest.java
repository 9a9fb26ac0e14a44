package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.store.SeqKv;
import gcounter.node.wire.StreamOutbox;
import java.io.OutputStream;
import java.util.Random;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // it was released, so it has to keep working
class TurnPlanTest {
    private static final long MILLI = 1_000_000;

    private final SeqKv kv = new SeqKv(new StreamOutbox(OutputStream.nullOutputStream()), () -> 0, new Random(1));
    private final TurnPlan plan = new TurnPlan(kv, 100 * MILLI);

    @Test
    void plansATurnForTheEarliestTimer() {
        plan.checked(0, 900 * MILLI);
        plan.checkWithin(0, 700 * MILLI);
        plan.planTurn(0, false, Long.MAX_VALUE);
        assertThat(plan.nextTurn()).isEqualTo(700 * MILLI);
        assertThat(plan.isCheckDue(700 * MILLI - 1)).isFalse();
        assertThat(plan.isCheckDue(700 * MILLI)).isTrue();
    }

    @Test
    void plansATurnForTimersThatWorkMayHaveStarted() {
        plan.checked(0, Long.MAX_VALUE);
        plan.planTurn(0, true, Long.MAX_VALUE);
        assertThat(plan.nextTurn()).isEqualTo(100 * MILLI);
        plan.planTurn(0, true, MILLI);
        assertThat(plan.nextTurn()).isEqualTo(MILLI);
    }
}
