package gcounter.daemon.store;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/** A fake clock with the tasks that are due later. Times are milliseconds. */
final class Timeline {
    private final Queue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::number));
    private long now;
    private long scheduled;

    private record Task(long due, long number, Runnable action) {
    }

    long now() {
        return now;
    }

    long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(now);
    }

    void after(long delay, Runnable action) {
        tasks.add(new Task(now + delay, scheduled++, action));
    }

    void pass(long millis) {
        long end = now + millis;
        while (!tasks.isEmpty() && tasks.element().due <= end) {
            Task task = tasks.remove();
            now = task.due;
            task.action.run();
        }
        now = end;
    }
}
