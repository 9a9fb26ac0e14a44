package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The deadline follows etcd's speed, within its bounds. */
class PatienceTest {
    @Test
    void growsWithEachMissedDeadlineAndShrinksWithAFastAnswer() {
        Patience patience = new Patience(Duration.ofSeconds(1), 5);
        for (long expected : new long[] {1000, 2000, 4000, 5000, 5000}) {
            assertThat(patience.millis()).isEqualTo(expected);
            patience.sample(patience.millis());
        }
        patience.sample(3);
        assertThat(patience.millis()).isEqualTo(1000);
    }
}
