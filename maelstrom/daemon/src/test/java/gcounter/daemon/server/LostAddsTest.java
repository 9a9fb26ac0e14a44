package gcounter.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.wire.ByteBuilder;
import gcounter.services.kv.Backend;
import gcounter.services.kv.ImmediateBackend;
import gcounter.services.message.Message;
import gcounter.testkit.Thorough;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LostAddsTest {
    private static final Map<String, Long> KNOWN = Map.of("n0", 105L, "n0+keys", 7020L, "n1", 900L);

    private StoreLink store = link(new MemoryStore(Duration.ofMinutes(1)));

    @Test
    void givesTheLossOfBothEntriesAndTheirSum() {
        writeSlot("n0", "'total':5");
        writeSlot("n0+keys", "'total':20");

        assertThat(report()).singleElement().asString().endsWith("without_keys=100 with_keys=7000 sum=7100");
    }

    @Test
    void aMissingSlotHasLostAll() {
        writeSlot("n0", "'total':105");

        assertThat(report()).singleElement().asString().endsWith("without_keys=0 with_keys=7020 sum=7020");
    }

    /** A commit in flight may have written an extra slot again, but the next process does not continue from that. */
    @Test
    void countsTheExtraSlotsThatAreAnnounced() {
        writeSlot("n0", "'atLeast':5,'slots':3");
        writeSlot("n0/2", "'total':45");
        writeSlot("n0/3", "'total':105");
        writeSlot("n0+keys", "'total':7020");

        assertThat(report()).singleElement().asString().endsWith("without_keys=60 with_keys=0 sum=60");
    }

    @Test
    void aSuccessorHasLostNothing() {
        writeSlot("n0", "'total':200");
        writeSlot("n0+keys", "'total':7020");

        assertThat(report()).isEmpty();
    }

    @Test
    void aValueOfAnotherProgramIsNoLoss() {
        writeSlot("n0", "'sum':105");
        writeSlot("n0+keys", "'total':7020");

        assertThat(report()).isEmpty();
    }

    @Test
    @Thorough
    void givesItsTotalsIfTheStoreRefusesToList() {
        store = link(new RefusingStore());

        assertThat(report()).singleElement().asString().contains("does not say")
                .endsWith("without_keys=105 with_keys=7020");
    }

    private static StoreLink link(Backend backend) {
        return new StoreLink(ImmediateEventExecutor.INSTANCE, "n0", waker -> backend, MemoryStore.SERVICE,
                answer -> { }, () -> { });
    }

    private void writeSlot(String name, String fields) {
        store.call(json("{'type':'write','key':'g-counter/" + name + "','value':{'owner':'a'," + fields + "}"), 1);
    }

    private static byte[] json(String text) {
        return ByteBuilder.utf8(text.replace('\'', '"'));
    }

    private List<String> report() {
        List<String> lines = new ArrayList<>();
        new LostAdds("n0", KNOWN).report(store, new Log(lines::add, "n0"));
        return lines;
    }

    private static final class RefusingStore extends ImmediateBackend {
        @Override
        public Set<String> names() {
            return Set.of(MemoryStore.SERVICE);
        }

        @Override
        public Message answer(Message request) {
            return new Message(request.dest(), request.src(), "", json("{'type':'error','code':11,'in_reply_to':0}"));
        }
    }
}
