package gcounter.maelstrom.cause.trace;

import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.store.LiveLog;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** A message of the journal, parsed, and linked to its request and its replies. */
public final class Packet {
    private final TimedMessage message;
    private final JsonNode body;
    private final FaultKind lostBy;
    private final List<Packet> replies = new ArrayList<>(1);
    private Packet request;
    private boolean isForwarded;

    Packet(TimedMessage message, FaultKind lostBy) {
        this.message = message;
        this.lostBy = lostBy;
        this.body = LiveLog.parse(message.body()); // may fail, because the network does not decode strings
    }

    void addReply(Packet reply) {
        replies.add(reply);
        reply.request = this;
    }

    void markForwarded() {
        isForwarded = true;
    }

    /** The fault that kept it from arriving. Null if it arrived, or was on its way when the test ended. */
    public FaultKind lostBy() {
        return lostBy;
    }

    public boolean isLost() {
        return lostBy != null;
    }

    /** Whether a node sent it in a client's name. */
    public boolean isForwarded() {
        return isForwarded;
    }

    public TimedMessage message() {
        return message;
    }

    public long id() {
        return message.id();
    }

    public String src() {
        return message.src();
    }

    public String dest() {
        return message.dest();
    }

    public long sent() {
        return message.sent();
    }

    public String type() {
        return body.path("type").asString("");
    }

    public JsonNode field(String name) {
        return body.path(name);
    }

    /** The whole numbers in the body by their paths, without the ids of messages. */
    public Map<String, Long> numbers() {
        return Fields.of(body);
    }

    /** The message that this one answers, or null. */
    public Packet request() {
        return request;
    }

    /** A request that arrived twice may have two replies. */
    public List<Packet> replies() {
        return replies;
    }

    public boolean isError() {
        return type().equals("error");
    }

    public boolean isStale() {
        return message.newest() != null;
    }

    /** Whether this stale answer is older than one that the store had given the same node. */
    public boolean isRewind() {
        return message.seen() != null;
    }

    /** The later value that the receiver of a stale answer had seen, or else the newest. Missing if it is not stale. */
    public JsonNode newer() {
        if (isRewind()) {
            return message.seen();
        }
        return isStale() ? message.newest() : MissingNode.getInstance();
    }

    public boolean isBetweenNodes() {
        return Stream.of(src(), dest()).noneMatch(name -> Names.isClient(name) || Names.isService(name));
    }

    public boolean isDelivered() {
        return !message.received().isEmpty();
    }

    public boolean isDeliveredBy(long time) {
        return isDelivered() && arrival() <= time;
    }

    /** When a {@linkplain #isDelivered delivered} message first arrived. */
    public long arrival() {
        return message.received().getFirst();
    }

    /** Whether the network kept this request from being answered: it lost the request, or each reply. */
    public boolean isExchangeLost() {
        if (replies.isEmpty()) {
            return !isDelivered();
        }
        return replies.stream().noneMatch(Packet::isDelivered);
    }
}
