package gcounter.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Holds the shapes to Jackson's reading. In a template, # stands for a number and $ for a text. */
class ShapeScannerTest implements RequestSink {
    private static final ObjectMapper JACKSON = new ObjectMapper();
    private static final Pattern HOLE = Pattern.compile("[#$]");
    private static final String ADD = "{'src':'$','dest':'n0','body':{'type':'add','delta':#,'msg_id':#}}";
    private static final String ROOM = " ".repeat(64);
    /** More than enough lines to learn a shape. */
    private static final int LESSON = 100;

    private final ShapeScanner shapes = new ShapeScanner(ShapeScanner.OtherMembers.SKIP);
    private final ClientTable clients = new ClientTable();
    private final RequestScanner scanner = new RequestScanner(clients);
    private final List<String> requests = new ArrayList<>();

    @Override
    public void add(Client client, long messageId, long delta) {
        requests.add("add " + client + " " + messageId + " " + delta);
    }

    @Override
    public void read(Client client, long messageId) {
        requests.add("read " + client + " " + messageId);
    }

    /** One scanner sees all shapes, so its tree starts again many times. */
    @Test
    void learnsEveryLayoutAndReadsItAsJacksonDoes() throws IOException {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            String template = template(random);
            learn(template);
            for (int i = 0; i < 30; i++) {
                String line = fill(template, random);
                assertThat(scan(line)).as("seed %d: %s", seed, line).containsExactly(jacksonsReading(line));
            }
        }
    }

    @Test
    void acceptsNoLineThatScannerOrJacksonReadDifferently() throws IOException {
        int accepted = 0;
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            String template = template(random);
            learn(template);
            for (int i = 0; i < 300; i++) {
                String line = RequestScannerTest.mutate(fill(template, random), random);
                if (!scan(line).isEmpty()) {
                    accepted++;
                    assertThat(scanner.scan(bytes(line), 0, line.length())).as("seed %d: %s", seed, line).isTrue();
                    assertThat(requests).as("seed %d: %s", seed, line).containsExactly(jacksonsReading(line));
                }
            }
        }
        assertThat(accepted).as("mutations that have a known shape").isGreaterThan(3000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "01", "00000000", "1.0", "1e2", "1:", "/", "1234567890123456789", "'1'"})
    void leavesOtherNumbers(String number) {
        learn(ADD);
        assertThat(scan(fill(ADD, "c1", number))).isEmpty();
    }

    @Test
    void takesNamesUpToTheLimit() {
        learn(ADD);
        assertThat(scan(fill(ADD, "c".repeat(Client.MAX_NAME), "1"))).hasSize(1);
        assertThat(scan(fill(ADD, "c".repeat(Client.MAX_NAME + 1), "1"))).isEmpty();
        assertThat(scan(fill(ADD, "", "1"))).isEmpty();
    }

    @Test
    void takesOnlyWholeLinesBeforeTheLimit() {
        learn(ADD);
        String line = fill(ADD, "c".repeat(70), "123456789012345678") + "\n";
        String input = line + line + ROOM;
        for (int limit = 0; limit <= input.length(); limit++) {
            int wholeLines = limit / line.length();
            requests.clear();
            assertThat(shapes.scan(bytes(input), 0, limit, clients, this)).isEqualTo(wholeLines * line.length());
            assertThat(requests).hasSize(wholeLines);

            requests.clear();
            int end = shapes.scan(bytes(input.substring(0, limit)), 0, limit, clients, this);
            assertThat(end).as("at the end of an array").isEqualTo(requests.size() * line.length());
        }
    }

    private void learn(String template) {
        String line = fill(template, "c", "1");
        for (int i = 0; i < LESSON; i++) {
            scan(line);
        }
    }

    private List<String> scan(String line) {
        requests.clear();
        shapes.scan(bytes(line + "\n" + ROOM), 0, line.length() + 1, clients, this);
        return requests;
    }

    private static String jacksonsReading(String line) throws IOException {
        JsonNode message = JACKSON.readTree(bytes(line));
        JsonNode body = message.get("body");
        String type = body.get("type").stringValue();
        String request = type + " " + message.get("src").stringValue() + " " + body.get("msg_id");
        return type.equals("add") ? request + " " + body.get("delta") : request;
    }

    /** Members in any order, with any white space, and with decoys: repeated names, and names at the wrong depth. */
    private static String template(Random random) {
        String type = random.nextBoolean() ? "'type':'add'" : "'type':'read'";
        String body = object(List.of(type, "'delta':#", "'msg_id':#"),
                List.of("'src':'$'", "'delta':#", "'in_reply_to':#", "'xmsg_id':#", "'type':'add'", "'':''"), random);
        String message = object(List.of("'src':'$'", "'body':" + body),
                List.of("'id':#", "'dest':'n0'", "'delta':#", "'msg_id':#", "'src':'$'", "'type':'add'"), random);
        List<String> spaces = List.of("", "", "", "", " ", "\t", " \r");
        return Pattern.compile("(?=[{}:,])|(?<=[{}:,])").matcher(message)
                .replaceAll(gap -> spaces.get(random.nextInt(spaces.size())));
    }

    private static String object(List<String> required, List<String> optional, Random random) {
        List<String> members = new ArrayList<>(required);
        for (String member : optional) {
            if (random.nextInt(3) == 0) {
                members.add(member);
            }
        }
        Collections.shuffle(members, random);
        return "{" + String.join(",", members) + "}";
    }

    private static String fill(String template, String text, String number) {
        return template.replace("$", text).replace("#", number).replace('\'', '"');
    }

    private static String fill(String template, Random random) {
        return HOLE.matcher(template.replace('\'', '"'))
                .replaceAll(hole -> hole.group().equals("#") ? number(random) : text(random));
    }

    private static String number(Random random) {
        return Long.toString(random.nextLong((long) Math.pow(10, random.nextInt(1, 19))));
    }

    private static String text(Random random) {
        String letters = "cn019 !#{}[]:,~";
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(20); i >= 0; i--) {
            text.append(letters.charAt(random.nextInt(letters.length())));
        }
        return text.toString();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
