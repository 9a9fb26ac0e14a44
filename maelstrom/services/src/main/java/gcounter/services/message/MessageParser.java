package gcounter.services.message;

import gcounter.services.json.Json;
import java.util.Arrays;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Parses a line of a node's stdout into a message, and keeps the body's bytes unchanged. Each reader thread has its own
 * parser.
 *
 * <p>The envelope must have {@code src}, {@code dest} and {@code body}. The only other field allowed is an integer
 * {@code id}.
 */
public final class MessageParser {
    /** The reason for a line that would be a message, if its {@code src} were not missing or null. */
    public static final String NO_SOURCE = "no src";
    /** The reason for a line on which another value follows the first object. */
    public static final String SECOND_VALUE = "more than one JSON value on the line";

    private final String node;
    private final ReplyScanner scanner;

    /** @param node the name that most messages will have as their source */
    public MessageParser(String node) {
        this.node = node;
        this.scanner = new ReplyScanner(node);
    }

    /** Reads one message from {@code bytes[from, to)}, a line without its end. */
    public Message parse(byte[] bytes, int from, int to) throws MalformedMessageException {
        Reply reply = scanner.scan(bytes, from, to);
        if (reply != null) {
            return new Message(node, reply);
        }
        try (JsonParser json = Json.MAPPER.createParser(bytes, from, to - from)) {
            return message(json, bytes, from);
        } catch (UnexpectedEndOfInputException _) {
            throw new MalformedMessageException(
                    "the JSON does not end with the line, and a message has to be one line");
        } catch (JacksonIOException e) {
            throw new MalformedMessageException("unreadable: " + e.getOriginalMessage());
        } catch (JacksonException e) {
            throw new MalformedMessageException("not well-formed JSON: "
                    + e.getOriginalMessage().lines().findFirst().orElse("")
                            .replaceFirst(": was expecting \\(JSON String.*", ""));
        }
    }

    private static Message message(JsonParser json, byte[] bytes, int from) throws MalformedMessageException {
        String src = null;
        String dest = null;
        JsonNode body = MissingNode.getInstance();
        byte[] text = null;
        require(json.nextToken() == JsonToken.START_OBJECT, "not a JSON object");
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String field = json.currentName();
            JsonToken token = json.nextToken();
            switch (field) {
                case "src" -> {
                    require(token == JsonToken.VALUE_STRING || token == JsonToken.VALUE_NULL, "src is not a string");
                    src = json.getValueAsString();
                }
                case "dest" -> {
                    require(token == JsonToken.VALUE_STRING, "dest is not a string");
                    dest = json.getString();
                }
                case "body" -> {
                    require(token != JsonToken.VALUE_STRING,
                            "body is not an object but a string: encode the message as a whole, and once");
                    require(token == JsonToken.START_OBJECT, "body is not an object");
                    int start = from + (int) json.currentTokenLocation().getByteOffset();
                    body = json.readValueAsTree();
                    text = Arrays.copyOfRange(bytes, start, from + (int) json.currentLocation().getByteOffset());
                }
                case "id" -> require(token == JsonToken.VALUE_NUMBER_INT, "id is not an integer");
                default -> throw new MalformedMessageException("an unknown field '" + field
                        + "' beside src, dest and body");
            }
        }
        require(json.nextToken() == null, SECOND_VALUE);
        require(dest != null, "no dest");
        require(text != null, "no body");
        require(src != null, NO_SOURCE);
        int client = Names.clientNumber(dest);
        return new Message(src, dest, body.path("type").asString(""), text,
                client == Names.NO_CLIENT ? null : Reply.of(client, body));
    }

    private static void require(boolean condition, String otherwise) throws MalformedMessageException {
        if (!condition) {
            throw new MalformedMessageException(otherwise);
        }
    }
}
