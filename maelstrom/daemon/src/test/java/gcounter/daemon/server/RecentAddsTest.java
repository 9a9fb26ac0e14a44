package gcounter.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentAddsTest {
    private final RecentAdds recent = new RecentAdds();

    private void second(int successes, int timeOuts) {
        recent.tick();
        IntStream.range(0, successes).forEach(each -> recent.onSuccess());
        IntStream.range(0, timeOuts).forEach(each -> recent.onTimeOut());
    }

    @Test
    void aBurstThatExpiresBesideSuccessesIsNoProblem() {
        for (int timeOuts : new int[] {0, 0, 30_000, 20_000, 0, 0, 0}) {
            second(10, timeOuts);
            assertThat(recent.problem()).isNull();
        }
    }

    @Test
    void timeOutsThatOutnumberTheSuccessesForSecondsAre() {
        for (int i = 0; i < 4; i++) {
            assertThat(recent.problem()).isNull();
            second(10, 11);
        }
        assertThat(recent.problem()).contains("44 requests have timed out and 40 adds have succeeded");
    }
}
