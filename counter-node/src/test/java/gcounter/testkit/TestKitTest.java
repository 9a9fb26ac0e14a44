package gcounter.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TestKitTest {
    @Test
    void aWaitReturnsTheExpectedValue() {
        AtomicInteger looks = new AtomicInteger();
        assertThat(Await.value("the third look", looks::incrementAndGet, look -> look == 3)).isEqualTo(3);
    }

    @Test
    void aWaitInVainSaysWhatItSaw() {
        assertThatThrownBy(() -> Await.value(Duration.ZERO, "an answer", () -> "silence", "answer"::equals))
                .isInstanceOf(AssertionError.class).hasMessage("Waited up to 0 s for an answer, but saw: silence");
    }

    @Test
    void aSampleIsSpreadOverTheCases() {
        List<Integer> cases = List.of(0, 1, 2, 3, 4, 5);
        assertThat(TestSize.sample(3, cases)).isEqualTo(TestSize.of(List.of(0, 2, 4), cases));
        assertThat(TestSize.sample(9, cases)).isEqualTo(cases);
    }
}
