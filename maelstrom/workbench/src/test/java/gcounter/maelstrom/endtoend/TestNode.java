package gcounter.maelstrom.endtoend;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node for tests that makes one mistake, selected by its mode. It counts in memory and gossips its total every 50 ms.
 * It reads JSON with regular expressions, so it needs no library.
 */
public final class TestNode {
    /** Each node that has been started leaves a file whose name ends with this. */
    static final String TRACE = " was here";

    private static final Pattern SRC = Pattern.compile("\"src\":\"([^\"]*)\"");
    private static final Pattern TYPE = Pattern.compile("\"type\":\"([^\"]*)\"");
    private static final Pattern MSG_ID = Pattern.compile("\"msg_id\":(\\d+)");
    private static final Pattern DELTA = Pattern.compile("\"delta\":(\\d+)");
    private static final Pattern TOTAL = Pattern.compile("\"total\":(\\d+)");
    private static final Pattern NODE_ID = Pattern.compile("\"node_id\":\"([^\"]*)\"");
    private static final Pattern NODE_IDS = Pattern.compile("\"node_ids\":\\[([^\\]]*)\\]");
    private static final int EVERY = 3;

    private final String mode;
    private final Map<String, Long> totals = new HashMap<>();
    private final List<String> peers = new ArrayList<>();
    private String name;
    private int adds;
    private int reads;
    private long answered;
    private boolean misread;
    /** A reply that is sent with the next request, which comes only after this node's one client has given up. */
    private Runnable heldBack;

    private TestNode(String mode) {
        this.mode = mode;
    }

    public static void main(String[] args) throws Exception {
        new TestNode(args[0]).run();
    }

    private void run() throws IOException, InterruptedException {
        switch (mode) {
            case "dies-at-start" -> {
                System.err.println("no such luck today");
                System.exit(3);
            }
            case "talks-at-start" -> System.out.println("Hello, I am a node.");
            case "family" -> new ProcessBuilder("sleep", "1234").start();
            case "stubborn" -> Runtime.getRuntime().addShutdownHook(new Thread(TestNode::sleepForEver));
            default -> {
            }
        }
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            handle(line);
        }
        if (mode.equals("stubborn")) {
            sleepForEver();
        }
        System.exit(0);
    }

    private static void sleepForEver() {
        while (true) {
            try {
                Thread.sleep(1000);
            } catch (InterruptedException e) {
                // sleeps on
            }
        }
    }

    private synchronized void handle(String line) throws IOException {
        String src = find(SRC, line);
        if (heldBack != null && src.startsWith("c")) {
            heldBack.run();
            heldBack = null;
        }
        switch (find(TYPE, line)) {
            case "init" -> init(src, line);
            case "add" -> add(src, line);
            case "read" -> read(src, line);
            case "total" -> totals.merge(src, Long.valueOf(find(TOTAL, line)), Math::max);
            default -> System.err.println("what is " + line);
        }
    }

    /** Whether this is not the first process of its node. */
    private boolean restarted() throws IOException {
        Path trace = Path.of(System.getProperty("traces"), name + TRACE);
        boolean restarted = Files.exists(trace);
        Files.writeString(trace, "");
        return restarted;
    }

    private void init(String src, String line) throws IOException {
        name = find(NODE_ID, line);
        boolean restarted = restarted();
        if (restarted && mode.equals("dies-again")) {
            System.err.println("not once more");
            System.exit(4);
        }
        if (restarted && mode.equals("silent-again")) {
            return;
        }
        for (String quoted : find(NODE_IDS, line).split(",")) {
            peers.add(quoted.replace("\"", ""));
        }
        if (mode.equals("silent")) {
            System.err.println("I know better than to answer");
            return;
        }
        if (mode.equals("refuses")) {
            reply(src, line, "\"type\":\"error\",\"code\":14,\"text\":\"not today\"");
            return;
        }
        reply(src, line, "\"type\":\"init_ok\"");
        if (!mode.equals("diverges")) {
            new Timer(true).schedule(new TimerTask() {
                @Override
                public void run() {
                    gossip();
                }
            }, 50, 50);
        }
    }

    private synchronized void gossip() {
        for (String peer : peers) {
            if (!peer.equals(name)) {
                send(peer, "\"type\":\"total\",\"total\":" + totals.getOrDefault(name, 0L));
            }
        }
    }

    private void add(String src, String line) {
        long delta = Long.parseLong(find(DELTA, line));
        if (delta > 0) {
            adds++;
        }
        boolean wrong = delta > 0 && adds % EVERY == 0;
        switch (mode) {
            case "loses" -> delta = wrong ? 0 : delta;
            case "doubles" -> delta = wrong ? 2 * delta : delta;
            case "moves-store" -> move(Path.of(System.getProperty("traces"), "store", "g-counter"));
            case "chatters" -> System.out.println("by the way, this is no message");
            case "misaddresses" -> send("n99", "\"type\":\"hint\"");
            case "prints-script" -> {
                System.out.println("<script>document.title='ran'</script>");
                System.err.println("<script>document.title='ran'</script>");
            }
            case "dies-later" -> {
                if (adds == EVERY) {
                    System.err.println("enough is enough");
                    System.exit(7);
                }
            }
            default -> {
            }
        }
        totals.merge(name, delta, Long::sum);
        if (mode.equals("lies") && wrong) {
            reply(src, line, "\"type\":\"error\",\"code\":11,\"text\":\"I did nothing\"");
        } else if (mode.equals("omits-code")) {
            reply(src, line, "\"type\":\"error\",\"text\":\"too slow\"");
        } else if (mode.equals("varies-errors")) {
            reply(src, line, "\"type\":\"error\",\"code\":" + (1000 + adds) + ",\"text\":\"no\"");
        } else {
            acknowledge(src, line, wrong);
        }
    }

    /** Makes later writes to the file fail, as on a full disk. */
    private static void move(Path directory) {
        try {
            Files.move(directory, directory.resolveSibling("moved"));
        } catch (IOException e) {
            // another node has moved it
        }
    }

    private void acknowledge(String src, String line, boolean wrong) {
        if (wrong && mode.equals("answers-late")) {
            heldBack = () -> reply(src, line, "\"type\":\"add_ok\"");
            return;
        }
        reply(src, line, mode.equals("embellishes") ? "\"type\":\"add_ok\",\"total\":1" : "\"type\":\"add_ok\"");
        if (wrong && mode.equals("answers-twice")) {
            reply(src, line, "\"type\":\"add_ok\"");
        }
        if (wrong && mode.equals("answers-strangers")) {
            send("c99999", "\"type\":\"add_ok\",\"in_reply_to\":1");
            send(src, "\"type\":\"add_ok\",\"in_reply_to\":99999");
        }
    }

    private void read(String src, String line) {
        if (mode.equals("falls-silent") && adds > 0 && reads++ > 0) {
            reply(src, line, "\"type\":\"error\",\"code\":11,\"text\":\"no more\"");
            return;
        }
        long own = totals.getOrDefault(name, 0L);
        long value = totals.values().stream().mapToLong(Long::longValue).sum();
        long wrong = switch (mode) {
            case "goes-down" -> answered > 0 ? answered - 1 : value;
            case "forgets-own" -> own > 0 ? own - 1 : value;
            case "exaggerates" -> value + 1_000_000;
            default -> value;
        };
        // Once, and as soon as it shows, so that the final reads are right.
        answered = misread ? value : wrong;
        misread |= wrong != value;
        reply(src, line, "\"type\":\"read_ok\",\"value\":" + answered);
    }

    private void reply(String dest, String request, String body) {
        send(dest, body + ",\"in_reply_to\":" + find(MSG_ID, request));
    }

    private synchronized void send(String dest, String body) {
        String source = mode.equals("borrows-names") ? peers.get(peers.size() - 1) : name;
        System.out.println("{\"src\":\"" + source + "\",\"dest\":\"" + dest + "\",\"body\":{" + body + "}}");
    }

    private static String find(Pattern pattern, String line) {
        Matcher matcher = pattern.matcher(line);
        return matcher.find() ? matcher.group(1) : "";
    }
}
