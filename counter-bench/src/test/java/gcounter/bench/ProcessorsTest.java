package gcounter.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Needs;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Another test could move all threads of this process. */
@Isolated
class ProcessorsTest {
    @Test
    void aThreadStartsApartFromItsCallerAndOtherThreadsStay() throws Exception {
        Needs.that(Processors.canConfine(), "Linux, taskset and two processors");
        int[] all = ofThisThread();
        FutureTask<int[]> flusher = new FutureTask<>(ProcessorsTest::ofThisThread);
        FutureTask<int[]> handler = new FutureTask<>(() -> {
            Processors.startApart(new Thread(flusher));
            return ofThisThread();
        });

        new Thread(handler).start();

        assertThat(handler.get()).containsExactly(all[all.length - 1]);
        assertThat(flusher.get()).containsExactly(Arrays.copyOf(all, all.length - 1));
        assertThat(ofThisThread()).containsExactly(all);
    }

    private static int[] ofThisThread() throws IOException {
        return Processors.allowed(Processors.THIS_THREAD);
    }
}
