package gcounter.maelstrom.web;

import com.sun.net.httpserver.HttpExchange;
import gcounter.maelstrom.store.LiveLog;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Streams a test's live file as server-sent events: one for each line, and finally one named {@code end}. It occupies
 * the request's thread until then.
 */
record EventStream(Path directory, OutputStream out) {
    private static final long LOOK_MILLIS = 200;
    /** After this long without an event, a comment is sent to detect a closed connection. */
    private static final long SILENCE = TimeUnit.SECONDS.toNanos(5);

    static void answer(HttpExchange exchange, Path directory) throws IOException, InterruptedException {
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream; charset=utf-8");
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = exchange.getResponseBody()) {
            out.flush(); // the server keeps the headers until then
            new EventStream(directory, out).run();
        }
    }

    private void run() throws IOException, InterruptedException {
        LiveLog log = new LiveLog(directory);
        long told = System.nanoTime();
        for (List<String> lines = log.next(); ; lines = log.next()) {
            StringBuilder events = new StringBuilder();
            lines.forEach(line -> events.append("data: ").append(line).append("\n\n"));
            boolean over = LiveLog.isOver(directory, lines);
            if (over) {
                events.append("event: end\ndata: {}\n\n");
            } else if (events.isEmpty() && System.nanoTime() - told > SILENCE) {
                events.append(":\n\n");
            }
            if (!events.isEmpty()) {
                out.write(events.toString().getBytes(StandardCharsets.UTF_8));
                out.flush();
                told = System.nanoTime();
            }
            if (over) {
                return;
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }
}
