package gcounter.node.store;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.node.crdt.GCounter;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads all slots in one call, including those of nodes that have left or joined later. It needs a store that answers
 * {@code read_all} with its newest values, so there is no barrier.
 */
public final class SlotListing implements SlotReader {
    private static final String READ_ALL = "{\"type\":\"read_all\"";

    private final Owner owner;
    private final GCounter counter;
    private final FurtherSlots further;

    public SlotListing(Owner owner, GCounter counter, FurtherSlots further) {
        this.owner = owner;
        this.counter = counter;
        this.further = further;
    }

    @Override
    public void readAll(Runnable done) {
        owner.kv().call(READ_ALL, answer -> {
            JsonNode main = answer.value().get(SlotKeys.name(owner.node(), 0));
            if (main == null || owner.stillOwns(SlotKeys.key(owner.node(), 0), main)) {
                merge(answer.value());
                done.run();
            }
        });
    }

    @Override
    public void readOthers(Runnable done) {
        readAll(done);
    }

    @Override
    public void lookUp(Consumer<Boolean> onAnswer) {
        owner.kv().call(READ_ALL, answer -> onAnswer.accept(merge(answer.value())));
    }

    private boolean merge(JsonNode values) {
        further.readByAll(counter.nodes().stream().allMatch(node -> readsAll(values, node)));
        boolean news = false;
        for (Map.Entry<String, JsonNode> entry : values.properties()) {
            String node = SlotKeys.node(entry.getKey());
            news |= node != null && counter.merge(node, SlotValue.totalOf(entry.getValue()));
        }
        return news;
    }

    /** Whether the node reads all slots of others. Earlier versions, and nodes that have not started, do not say so. */
    private static boolean readsAll(JsonNode values, String node) {
        return SlotValue.slotsOf(values.path(SlotKeys.name(node, 0))) > 0;
    }
}
