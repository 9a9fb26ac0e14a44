package gcounter.node.handler;

import gcounter.node.intake.Event;
import gcounter.node.intake.Submitter;
import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Parses with Jackson the lines that the scanner does not know: init, gossip, replies of services, requests in an
 * unusual spelling, and bad input. Used by one handler.
 */
public final class SlowPath {
    private static final int SHOWN = 120;

    private final Warnings warnings;
    private final JsonTree json = new JsonTree();

    SlowPath(Warnings warnings) {
        this.warnings = warnings;
    }

    void line(Submitter submitter, byte[] bytes, int offset, int length) {
        JsonNode message;
        try {
            message = json.read(bytes, offset, length);
        } catch (JacksonException e) {
            warn(e.getOriginalMessage(), bytes, offset, length);
            return;
        }
        if (message.isMissingNode()) {
            return; // a blank line
        }
        JsonNode source = message.path("src");
        JsonNode body = message.path("body");
        String type = body.path("type").stringValue(null);
        if (!source.isString() || source.stringValue().isEmpty()) {
            warn("\"src\" must name the sender", bytes, offset, length);
        } else if (source.stringValue().length() > Client.MAX_NAME) {
            warn("\"src\" is longer than " + Client.MAX_NAME + " characters", bytes, offset, length);
        } else if (type == null) {
            warn("\"body\" must be an object with a \"type\"", bytes, offset, length);
        } else if (type.equals("gossip")) {
            submitter.deliver(new Event.PeerTotals(source.stringValue(), body.path("totals"), ""));
        } else if (isReply(type, body)) {
            submitter.deliver(Event.Answer.of(source.stringValue(), body));
        } else if (!isMessageId(body.path("msg_id"))) {
            warn("\"msg_id\" must be a whole number, or nobody can be answered", bytes, offset, length);
        } else {
            request(submitter, message, new Client(source.stringValue()), type);
        }
    }

    private static boolean isReply(String type, JsonNode body) {
        return body.has("in_reply_to") && !type.equals("add") && !type.equals("read");
    }

    private static boolean isMessageId(JsonNode id) {
        return id.isIntegralNumber() && id.canConvertToLong();
    }

    private static void request(Submitter submitter, JsonNode message, Client client, String type) {
        JsonNode body = message.get("body");
        long messageId = body.get("msg_id").longValue();
        String asked = message.path("dest").asString("");
        if (type.equals("init")) {
            init(submitter, asked, client, messageId, body);
        } else if (!submitter.isInitialised()) {
            submitter.refuse(asked, client, messageId, ErrorCode.TEMPORARILY_UNAVAILABLE,
                    "this node has not been initialised yet: send \"init\" first");
        } else if (type.equals("read")) {
            submitter.read(client, messageId);
        } else if (type.equals("add")) {
            add(submitter, client, messageId, body.path("delta"));
        } else {
            submitter.refuse(client, messageId, ErrorCode.NOT_SUPPORTED,
                    "unknown type " + shown(body.get("type")) + ": this node knows \"init\", \"add\" and \"read\"");
        }
    }

    private static void init(Submitter submitter, String asked, Client client, long messageId, JsonNode body) {
        JsonNode nodeId = body.path("node_id");
        List<String> nodeIds = new ArrayList<>();
        for (JsonNode id : body.path("node_ids")) {
            nodeIds.add(id.asString(""));
        }
        if (submitter.isInitialised() && !submitter.nodeId().equals(nodeId.stringValue(null))) {
            submitter.refuse(client, messageId, ErrorCode.MALFORMED_REQUEST,
                    "this node is \"" + submitter.nodeId() + "\" already and can't become " + shown(nodeId));
        } else if (nodeId.isString() && nodeIds.contains(nodeId.stringValue())) {
            submitter.identify(nodeId.stringValue());
            submitter.deliver(new Event.Init(nodeId.stringValue(), List.copyOf(nodeIds), client, messageId));
        } else {
            submitter.refuse(asked, client, messageId, ErrorCode.MALFORMED_REQUEST,
                    "\"init\" needs a \"node_id\" that is one of its \"node_ids\"; got " + shown(nodeId)
                            + " and " + shown(body.path("node_ids")));
        }
    }

    private static void add(Submitter submitter, Client client, long messageId, JsonNode delta) {
        if (!delta.isIntegralNumber() || !delta.canConvertToLong() || delta.longValue() < 0) {
            submitter.refuseDelta(client, messageId, shown(delta));
        } else {
            submitter.add(client, messageId, delta.longValue());
        }
    }

    private void warn(String why, byte[] bytes, int offset, int length) {
        String start = new String(bytes, offset, Math.min(length, SHOWN), StandardCharsets.UTF_8);
        warnings.warn("not a message: " + why + ": " + start + (length > SHOWN ? "..." : ""));
    }

    private static String shown(JsonNode value) {
        if (value.isMissingNode()) {
            return "nothing";
        }
        String text = JsonText.of(value);
        return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
    }
}
