package gcounter.services.kv;

import gcounter.services.json.Json;
import gcounter.services.message.Message;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds the services' replies. Stateless. */
public final class Answers {
    private Answers() {
    }

    /**
     * The message that answers a request.
     *
     * @param msgId the request's id; missing if it had none
     * @param body  the reply's body, to which {@code in_reply_to} is added
     */
    @SuppressWarnings("ArgumentSelectionDefectChecker") // an answer goes the other way
    public static Message to(Message request, JsonNode msgId, ObjectNode body) {
        body.set("in_reply_to", msgId.isMissingNode() ? NullNode.getInstance() : msgId);
        String type = body.path("type").stringValue();
        return new Message(request.dest(), request.src(), type, Json.MAPPER.writeValueAsBytes(body));
    }

    public static ObjectNode of(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    public static ObjectNode error(int code, String text) {
        return of("error").put("code", code).put("text", text);
    }
}
