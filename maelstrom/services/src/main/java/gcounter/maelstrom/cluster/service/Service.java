package gcounter.maelstrom.cluster.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** One of Maelstrom's services, such as {@code seq-kv}. Conductor's thread only. */
@FunctionalInterface
interface Service {
    /**
     * Executes a request.
     *
     * @return the reply's body, without {@code in_reply_to}
     * @throws ServiceException if the request is malformed or not supported
     */
    ObjectNode handle(String client, ObjectNode body) throws ServiceException;

    /** The key's newest value if the last reply came from an older one, otherwise null. */
    default JsonNode missedValue() {
        return null;
    }
}
