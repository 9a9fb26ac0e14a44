package gcounter.daemon.keyed;

import gcounter.node.flusher.Extension;
import gcounter.node.simulation.BackoffTest;
import org.junit.jupiter.api.Test;

class KeyedBackoffTest extends BackoffTest {
    @Override
    protected Extension extension() {
        return new KeyedAdds();
    }

    @Test
    void aFenceSlowsDown() {
        assertThatAFenceSlowsDown();
    }

    @Test
    void eachCommitWithKeysThatFailsSlowsDownFromTheStart() {
        assertThatEachCommitSlowsDown(true);
    }
}
