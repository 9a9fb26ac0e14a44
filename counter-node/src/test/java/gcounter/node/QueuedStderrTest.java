package gcounter.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import gcounter.testkit.ThreadLimit;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class QueuedStderrTest {
    private final Semaphore room = new Semaphore(0);
    private final List<String> printed = new CopyOnWriteArrayList<>();
    private final PrintStream err = new QueuedStderr(new PrintStream(OutputStream.nullOutputStream(), true, UTF_8) {
        @Override
        public void println(String line) {
            room.acquireUninterruptibly();
            printed.add(line);
        }
    });

    @Test
    void keepsTheNewestLinesForALateReaderAndCountsTheOthers() {
        err.println("first");
        Await.until("a blocked write", room::hasQueuedThreads, printed::toString);
        for (int i = 1; i <= QueuedStderr.MAX_LINES + 5; i++) {
            err.println("line " + i);
        }

        room.release(Integer.MAX_VALUE);

        Await.value("all lines", printed::size, size -> size == QueuedStderr.MAX_LINES + 2);
        assertThat(printed).startsWith("first", "counter: 5 lines were dropped, because stderr was not read", "line 6")
                .endsWith("line 1005");
    }

    @Test
    void queuesAStackTrace() {
        new IllegalStateException("a bug").printStackTrace(err);

        room.release(Integer.MAX_VALUE);

        Await.value("the trace", printed::size, size -> size > 1);
        assertThat(printed).startsWith("java.lang.IllegalStateException: a bug");
    }

    @Test
    void printsOnTheCallersThreadOnlyWhileNoOtherCanStart() {
        room.release();
        ThreadLimit.reachedDuring(() -> err.println("at the limit"));
        assertThat(printed).containsExactly("at the limit");

        err.println("later"); // returns although stderr is full
        room.release();

        Await.value("both lines", () -> printed, List.of("at the limit", "later")::equals);
    }
}
