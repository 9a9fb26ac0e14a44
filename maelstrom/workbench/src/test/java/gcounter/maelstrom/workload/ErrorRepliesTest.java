package gcounter.maelstrom.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import gcounter.maelstrom.workload.ErrorReplies.Kind;
import org.junit.jupiter.api.Test;

class ErrorRepliesTest {
    private final ErrorReplies replies = new ErrorReplies();

    /** The second id has a part without a digit, as about one UUID in fifty does. */
    @Test
    void textsThatDifferInAUuidAreOfOneKind() {
        String first = "request 3f2b8c1e-9d4a-4c57-b6e1-07a5d2c9f831 was turned away";
        replies.add(0, 11, first);
        replies.add(1, 11, "request a81c55d0-fade-4e02-9b7c-e3f6104d88aa was turned away");
        replies.add(0, 11, "request 7 was too late");

        assertThat(replies.kinds()).extracting(Kind::text, Kind::count)
                .containsExactly(tuple(first, 2L), tuple("request 7 was too late", 1L));
    }

    @Test
    void wordsThatHyphensJoinToANumberStillCount() {
        replies.add(0, 11, "cas-failed-on-n2");
        replies.add(0, 11, "queue-full-30");
        replies.add(0, 11, "queue-full-31");

        assertThat(replies.kinds()).extracting(Kind::text).containsExactly("queue-full-30", "cas-failed-on-n2");
    }

    @Test
    void theLengthOfANumberDoesNotSplitALongText() {
        String rest = " has failed on its way to a worker,".repeat(20);
        replies.add(0, 13, "job 9" + rest);
        replies.add(0, 13, "job 10" + rest);

        assertThat(replies.kinds()).extracting(Kind::count).containsExactly(2L);
    }

    @Test
    void eachCodeIsAKindOfItsOwn() {
        replies.add(0, 11, "no");
        replies.add(0, 13, "no");

        assertThat(replies.kinds()).extracting(Kind::code).containsExactlyInAnyOrder(11L, 13L);
    }
}
