package gcounter.maelstrom.report.lamport;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.store.TimedMessage;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SpaceTimeDiagramTest {
    private static final String ADD = "{\"type\":\"add\",\"delta\":3,\"msg_id\":1}";
    private static final Pattern TIMES = Pattern.compile(">0\\.\\d{6}<");

    private static String draw(TimedMessage... messages) {
        return SpaceTimeDiagram.of(Excerpt.between(List.of(messages), 0, 1_000_000, 100)).text();
    }

    @Test
    void writesNotesAndEventsBesideTheMessagesAsText() throws Exception {
        CauseResult cause = ResultsJson.read("""
                {"steps": [{"time": 2, "message": 0, "note": "<late>"},
                           {"time": 3, "who": "n1", "what": "is killed", "note": ""}]}""", CauseResult.class);
        String body = "{\"type\":\"a\\u001b\",\"sum\":7}";
        List<TimedMessage> messages = List.of(new TimedMessage(0, "n0", "n1", body, 1, List.of(2L), List.of()));
        assertThat(SpaceTimeDiagram.of(Excerpt.ofCause(messages, cause)).text())
                .containsSubsequence(">&lt;late&gt;<", ">a? 7<", ">n1 is killed<");
    }

    @Test
    void showsWhoSaidWhatAndWhen() {
        String svg = draw(new TimedMessage(0, "c0", "n0", ADD, 123_456, List.of(123_456L), List.of()),
                new TimedMessage(1, "n0", "n1", "{\"type\":\"gossip\"}", 123_500, List.of(124_000L), List.of()));
        assertThat(svg).contains(">c0<", ">n0<", ">n1<", ">add 3<", ">gossip<", ">0.123456<", ">0.123500<",
                ">0.124000<");
    }

    @Test
    void simultaneousEventsShareARow() {
        assertThat(height(draw(new TimedMessage(0, "c0", "n0", ADD, 5, List.of(6L), List.of()))))
                .isGreaterThan(height(draw(new TimedMessage(0, "c0", "n0", ADD, 5, List.of(5L), List.of()))));
    }

    private static int height(String svg) {
        return Integer.parseInt(svg.replaceAll("(?s)^[^>]* height=\"(\\d+)\".*", "$1"));
    }

    @Test
    void aLostMessageHasNoArrivalAndADoubledOneHasTwo() {
        String lost = draw(new TimedMessage(0, "n0", "n1", ADD, 1, List.of(), List.of()));
        String doubled = draw(new TimedMessage(0, "n0", "n1", ADD, 1, List.of(2L, 3L), List.of()));
        assertThat(TIMES.matcher(lost).results().count()).isEqualTo(1);
        assertThat(TIMES.matcher(doubled).results().count()).isEqualTo(3);
        assertThat(lost).contains(">add 3<");
    }
}
