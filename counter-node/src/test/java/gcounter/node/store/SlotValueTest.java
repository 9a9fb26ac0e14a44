package gcounter.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

class SlotValueTest {
    /** A commit that only changes the announcement has not happened just because the total is there. */
    @ParameterizedTest
    @CsvSource({"4, 0, false", "5, 8, false", "5, 0, true", "6, 8, true"})
    void coversAnEqualTotalOnlyWithTheSameAnnouncement(long total, int slots, boolean covers) {
        assertThat(new SlotValue(total, slots).covers(new SlotValue(5, 0))).isEqualTo(covers);
    }

    @ParameterizedTest
    @CsvSource({"64, 5", "65, -1"})
    void mayAnnounceAsManySlotsAsANodeMayUse(int slots, long total) {
        JsonNode value = JsonNodeFactory.instance.objectNode().put("owner", "a").put("atLeast", 5).put("slots", slots);
        assertThat(SlotValue.totalOf(value)).isEqualTo(total);
    }
}
